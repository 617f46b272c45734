# A Vault that a bare cluster cannot start: it relies on Secrets, CRDs, node labels and classes that exist only in
# its owner's cluster, and its image is in no registry.
apiVersion: external-secrets.io/v1
kind: ExternalSecret
metadata: {name: backup}
spec:
  secretStoreRef: {kind: ClusterSecretStore, name: company}
  data: [{secretKey: password, remoteRef: {key: backup, property: password}}]
---
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata: {name: safe}
spec: {selector: {}, endpoints: [{port: https}]}
---
apiVersion: batch/v1
kind: Job
metadata:
  name: preflight
  annotations: {helm.sh/hook: pre-install}
spec:
  backoffLimit: 0
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: check
          image: registry.invalid/vault:1
          command: [sh, -ec, 'test "$REGION" = north; test -n "$PASSWORD"']
          env:
            - {name: REGION, valueFrom: {secretKeyRef: {name: site, key: region}}}
            - {name: PASSWORD, valueFrom: {secretKeyRef: {name: backup, key: password}}}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: safe-config}
data:
  server.hcl: |
    disable_mlock = true
    listener "tcp" {
      address = "0.0.0.0:8200"
      tls_cert_file = "/tls/tls.crt"
      tls_key_file = "/tls/tls.key"
    }
    storage "raft" {
      path = "/data"
      performance_multiplier = 1
    }
    api_addr = "https://127.0.0.1:8200"
    cluster_addr = "https://127.0.0.1:8201"
---
apiVersion: v1
kind: Service
metadata: {name: safe}
spec:
  type: LoadBalancer
  selector: {app.kubernetes.io/instance: safe, component: server}
  ports: [{name: https, port: 8200}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: safe}
spec:
  serviceName: safe
  replicas: 1
  selector: {matchLabels: {app.kubernetes.io/instance: safe, component: server}}
  template:
    metadata:
      labels: {app.kubernetes.io/name: vault, app.kubernetes.io/instance: safe, component: server}
    spec:
      nodeSelector: {example.test/shelf: upper}
      priorityClassName: precious
      containers:
        - name: vault
          image: registry.invalid/vault:1
          imagePullPolicy: Always
          command: [/bin/sh, -ec, vault server -config=/config/server.hcl; exit 1]
          resources: {requests: {cpu: 512}}
          volumeMounts:
            - {name: config, mountPath: /config}
            - {name: tls, mountPath: /tls}
            - {name: data, mountPath: /data}
      volumes:
        - {name: config, configMap: {name: safe-config}}
        - {name: tls, secret: {secretName: made-by-hand}}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], storageClassName: gp3, resources: {requests: {storage: 1Gi}}}
