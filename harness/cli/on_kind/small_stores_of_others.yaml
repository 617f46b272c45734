# A team's one-node Vault with file storage and its standalone MinIO, without charts: both are known only by their images.
# The tests fill in the ${…} values.
apiVersion: v1
kind: Namespace
metadata: {name: home}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: safe, namespace: home}
data:
  server.hcl: |
    disable_mlock = true
    listener "tcp" {
      address = "0.0.0.0:8200"
      tls_disable = true
    }
    storage "file" { path = "/data/vault" }
---
apiVersion: v1
kind: Service
metadata: {name: secrets, namespace: home}
spec:
  selector: {app: safe}
  ports: [{port: 80, targetPort: 8200}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: safe, namespace: home}
spec:
  serviceName: secrets
  selector: {matchLabels: {app: safe}}
  template:
    metadata:
      labels: {app: safe}
    spec:
      terminationGracePeriodSeconds: 5
      securityContext: {runAsUser: 100, runAsGroup: 1000, runAsNonRoot: true, fsGroup: 1000}
      containers:
        - name: server
          image: ${VAULT_IMAGE}
          # The first start is slow: the pod is ready long before the server starts.
          command: [sh, -ec, test -d /data/vault/core || sleep 10; exec vault server -config=/config/server.hcl]
          volumeMounts: [{name: config, mountPath: /config}, {name: data, mountPath: /data}]
      volumes: [{name: config, configMap: {name: safe}}]
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: v1
kind: Secret
metadata: {name: blobs, namespace: home}
stringData: {MINIO_ROOT_USER: test-only-root, MINIO_ROOT_PASSWORD: test-only-password}
---
apiVersion: v1
kind: Service
metadata: {name: s3, namespace: home}
spec:
  selector: {app: blobs}
  ports: [{name: console, port: 9001}, {name: api, port: 9000}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: blobs, namespace: home}
spec:
  selector: {matchLabels: {app: blobs}}
  template:
    metadata:
      labels: {app: blobs}
    spec:
      terminationGracePeriodSeconds: 5
      securityContext: {runAsUser: 1000, runAsGroup: 1000, runAsNonRoot: true, fsGroup: 1000}
      containers:
        - name: server
          image: ${MINIO_IMAGE}
          # The first start is slow: the pod is ready long before the server starts.
          command: [sh, -ec, test -d /data/.minio.sys || sleep 20; exec minio server --certs-dir=/tmp/certs /data]
          envFrom: [{secretRef: {name: blobs}}]
          env:
            - {name: MINIO_BROWSER, value: "off"}
            - {name: MINIO_UPDATE, value: "off"}
            # Otherwise MinIO refuses a drive that is on the same disk as the root directory.
            - {name: MINIO_CI_CD, value: "on"}
            - {name: HOME, value: /tmp}
          volumeMounts: [{name: data, mountPath: /data}]
      volumes: [{name: data, emptyDir: {}}]
