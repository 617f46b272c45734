# A team's MinIO, with the labels and object names of MinIO's chart: four nodes with one drive each. Two of them
# are enough to read, and three to write. The tests fill in the ${…} values.
apiVersion: v1
kind: Namespace
metadata: {name: storage}
---
apiVersion: v1
kind: Secret
metadata: {name: files, namespace: storage}
stringData: {rootUser: test-only-root, rootPassword: test-only-password}
---
apiVersion: v1
kind: Service
metadata: {name: files-peers, namespace: storage}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: minio, release: files}
  ports: [{name: http, port: 9000}]
---
apiVersion: v1
kind: Service
metadata: {name: files, namespace: storage}
spec:
  selector: {app: minio, release: files}
  ports: [{name: http, port: 9000}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: files, namespace: storage}
spec:
  serviceName: files-peers
  podManagementPolicy: Parallel
  replicas: 4
  selector: {matchLabels: {app: minio, release: files}}
  template:
    metadata:
      labels: {app: minio, release: files}
    spec:
      terminationGracePeriodSeconds: 5
      securityContext: {runAsUser: 1000, runAsGroup: 1000, runAsNonRoot: true, fsGroup: 1000}
      containers:
        - name: minio
          image: ${MINIO_IMAGE}
          resources: {requests: {cpu: 250m}}
          command: [minio, server, --certs-dir=/tmp/certs, "http://files-{0...3}.files-peers.storage.svc.cluster.local/data"]
          env:
            - {name: MINIO_ROOT_USER, valueFrom: {secretKeyRef: {name: files, key: rootUser}}}
            - {name: MINIO_ROOT_PASSWORD, valueFrom: {secretKeyRef: {name: files, key: rootPassword}}}
            - {name: MINIO_BROWSER, value: "off"}
            - {name: MINIO_UPDATE, value: "off"}
            # Otherwise MinIO refuses a drive that is on the same disk as the root directory.
            - {name: MINIO_CI_CD, value: "on"}
            - {name: HOME, value: /tmp}
          readinessProbe: {httpGet: {path: /minio/health/cluster, port: 9000}, periodSeconds: 1, timeoutSeconds: 3}
          volumeMounts: [{name: data, mountPath: /data}]
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
