# A team's identity server, with the labels and object names of ZITADEL's chart, on the database of
# postgres_of_others.yaml. The image is chamber's stand-in (fixtures/components/identity/standin), not ZITADEL. As in the chart, a Job
# sets up the database and stores the administrator's token in a Secret. The tests fill in the ${…} values.
apiVersion: v1
kind: Namespace
metadata: {name: login}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: setup, namespace: login}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: setup, namespace: login}
rules: [{apiGroups: [""], resources: [secrets], verbs: [create]}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: setup, namespace: login}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: setup}
subjects: [{kind: ServiceAccount, name: setup, namespace: login}]
---
apiVersion: v1
kind: Secret
metadata: {name: sso-secrets, namespace: login}
stringData:
  masterkey: test-only-masterkey-of-32-bytes.
  passwords.yaml: |
    Database: {postgres: {User: {Password: test-only-zitadel}, Admin: {Password: test-only-superuser}}}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: sso-config, namespace: login}
data:
  zitadel-config-yaml: |
    ExternalDomain: sso.team.test
    ExternalPort: 443
    ExternalSecure: true
    TLS: {Enabled: false}
    Database: {postgres: {Host: orders.database.svc.cluster.local}}
    FirstInstance:
      PatPath: /token/pat
      Org:
        Machine:
          Machine: {Username: iam-admin, Name: Administrator}
          Pat: {ExpirationDate: "2099-01-01T00:00:00Z"}
---
apiVersion: batch/v1
kind: Job
metadata: {name: sso-setup, namespace: login}
spec:
  template:
    spec:
      serviceAccountName: setup
      restartPolicy: Never
      securityContext: {runAsUser: 1000, runAsGroup: 1000, runAsNonRoot: true, fsGroup: 1000}
      initContainers:
        - name: setup
          image: ${STANDIN_IMAGE}
          command: [/bin/sh, -ec]
          args:
            - |
              set -- --config /config/zitadel-config-yaml --config /secrets/passwords.yaml
              until chamber-identity init "$@"; do sleep 1; done  # the database may still be starting
              chamber-identity setup "$@" --steps /config/zitadel-config-yaml --masterkeyFile /secrets/masterkey
          volumeMounts:
            - {name: config, mountPath: /config}
            - {name: secrets, mountPath: /secrets}
            - {name: token, mountPath: /token}
      containers:
        # No image has kubectl. Patroni's has Python.
        - name: store-token
          image: ${POSTGRES_IMAGE}
          command: [/usr/bin/python3, -c]
          args:
            - |
              import json, pathlib, ssl, urllib.request
              account = pathlib.Path("/var/run/secrets/kubernetes.io/serviceaccount")
              secret = {"metadata": {"name": "iam-admin-pat"}, "stringData": {"pat": pathlib.Path("/token/pat").read_text()}}
              request = urllib.request.Request(
                  "https://kubernetes.default.svc.cluster.local/api/v1/namespaces/login/secrets", json.dumps(secret).encode(),
                  {"Authorization": "Bearer " + (account / "token").read_text(), "Content-Type": "application/json"})
              urllib.request.urlopen(request, context=ssl.create_default_context(cafile=account / "ca.crt"))
          volumeMounts: [{name: token, mountPath: /token}]
      volumes:
        - {name: config, configMap: {name: sso-config}}
        - {name: secrets, secret: {secretName: sso-secrets}}
        - {name: token, emptyDir: {}}
---
apiVersion: v1
kind: Service
metadata: {name: sso-zitadel, namespace: login}
spec:
  selector: {app.kubernetes.io/instance: sso, app.kubernetes.io/component: start}
  ports: [{name: http, port: 8080}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: sso-zitadel, namespace: login}
spec:
  replicas: 2
  selector: {matchLabels: {app.kubernetes.io/instance: sso, app.kubernetes.io/component: start}}
  template:
    metadata:
      labels: {app.kubernetes.io/name: zitadel, app.kubernetes.io/instance: sso, app.kubernetes.io/component: start}
    spec:
      enableServiceLinks: false
      terminationGracePeriodSeconds: 5
      securityContext: {runAsUser: 1000, runAsGroup: 1000, runAsNonRoot: true, fsGroup: 1000}
      containers:
        # It exits until the Job has set up the database, and Kubernetes starts it again.
        - name: zitadel
          image: ${STANDIN_IMAGE}
          command: [/bin/sh, -ec]
          args:
            - |
              cp /usr/local/bin/chamber-identity /tmp/zitadel  # a fault finds the server by its process name
              exec /tmp/zitadel start --config /config/zitadel-config-yaml --config /secrets/passwords.yaml \
                --masterkeyFile /secrets/masterkey
          readinessProbe: {httpGet: {path: /debug/ready, port: 8080}, periodSeconds: 1, timeoutSeconds: 3}
          volumeMounts:
            - {name: config, mountPath: /config}
            - {name: secrets, mountPath: /secrets}
      volumes:
        - {name: config, configMap: {name: sso-config}}
        - {name: secrets, secret: {secretName: sso-secrets}}
