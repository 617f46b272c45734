# A team's PostgreSQL, with the labels and object names of Patroni's Kubernetes example. Patroni keeps its lock in the
# Endpoints object `orders`, so the Service `orders` always leads to the primary. The tests fill in the ${…} values.
apiVersion: v1
kind: Namespace
metadata: {name: database}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: orders, namespace: database}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: orders, namespace: database}
rules:
  - {apiGroups: [""], resources: [endpoints], verbs: [create, get, list, watch, patch, update]}
  - {apiGroups: [""], resources: [pods], verbs: [get, list, watch, patch]}
  - {apiGroups: [""], resources: [services], verbs: [create]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: orders, namespace: database}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: orders}
subjects: [{kind: ServiceAccount, name: orders, namespace: database}]
---
apiVersion: v1
kind: Secret
metadata: {name: orders, namespace: database}
stringData: {superuser-password: test-only-superuser, replication-password: test-only-replication}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: orders-patroni, namespace: database}
data:
  patroni.yaml: |
    scope: orders
    kubernetes:
      namespace: database
      labels: {application: patroni}
      use_endpoints: true
      ports: [{name: sql, port: 5432}]
    restapi: {listen: "0.0.0.0:8008"}
    bootstrap:
      # Slower than the built-in Patroni, so that chamber has to scale a scenario's times.
      dcs: {ttl: 10, loop_wait: 2, retry_timeout: 4, synchronous_mode: true, postgresql: {use_pg_rewind: true}}
      initdb: [data-checksums, no-sync, {encoding: UTF8}]
    postgresql:
      listen: "0.0.0.0:5432"
      bin_dir: ${POSTGRES_BIN}
      data_dir: /data/postgres
      # orders-0 starts first and becomes the primary. It answers for some seconds before the standby has a server.
      basebackup: {checkpoint: fast, max-rate: 4M}
      pgpass: /tmp/pgpass
      parameters: {unix_socket_directories: /tmp}
      authentication: {superuser: {username: postgres}, replication: {username: standby}}
      pg_hba: [host all all all scram-sha-256, host replication standby all scram-sha-256]
---
apiVersion: v1
kind: Service
metadata: {name: orders, namespace: database}
spec:
  ports: [{name: sql, port: 5432}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: orders, namespace: database}
spec:
  serviceName: orders
  replicas: ${POSTGRES_NODES}
  selector: {matchLabels: {application: patroni, cluster-name: orders}}
  template:
    metadata:
      labels: {application: patroni, cluster-name: orders}
    spec:
      serviceAccountName: orders
      terminationGracePeriodSeconds: 5
      # initdb needs a user that is in the image's /etc/passwd.
      securityContext: {runAsUser: 64250, runAsGroup: 64250, runAsNonRoot: true, fsGroup: 64250}
      containers:
        - name: patroni
          image: ${POSTGRES_IMAGE}
          command: [/usr/bin/patroni, /config/patroni.yaml]
          env:
            - {name: PATRONI_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - {name: PATRONI_KUBERNETES_POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
            - {name: PATRONI_RESTAPI_CONNECT_ADDRESS, value: "$(PATRONI_KUBERNETES_POD_IP):8008"}
            - {name: PATRONI_POSTGRESQL_CONNECT_ADDRESS, value: "$(PATRONI_KUBERNETES_POD_IP):5432"}
            - {name: PATRONI_SUPERUSER_PASSWORD, valueFrom: {secretKeyRef: {name: orders, key: superuser-password}}}
            - {name: PATRONI_REPLICATION_PASSWORD, valueFrom: {secretKeyRef: {name: orders, key: replication-password}}}
          volumeMounts:
            - {name: config, mountPath: /config}
            - {name: data, mountPath: /data}
      volumes: [{name: config, configMap: {name: orders-patroni}}]
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
