apiVersion: v1
kind: ConfigMap
metadata: {name: safe-config}
data:
  server.hcl: |
    disable_mlock = true
    listener "tcp" {
      address = "0.0.0.0:8200"
      tls_disable = true
    }
    storage "raft" { path = "/tmp" }
    cluster_addr = "https://127.0.0.1:8201"
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: safe}
spec:
  replicas: 3
  serviceName: safe
  selector: {matchLabels: {app.kubernetes.io/name: vault, app.kubernetes.io/instance: safe, component: server}}
  template:
    metadata: {labels: {app.kubernetes.io/name: vault, app.kubernetes.io/instance: safe, component: server}}
    spec:
      volumes: [{name: config, configMap: {name: safe-config}}]
      containers:
        - name: server
          image: hashicorp/vault:1.21
          command: [vault, server, -config=/config/server.hcl]
          livenessProbe: {httpGet: {path: /v1/sys/health, port: 8200}}
          volumeMounts: [{name: config, mountPath: /config}, {name: audit, mountPath: /audit}]
  volumeClaimTemplates: [{metadata: {name: audit}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]
---
apiVersion: v1
kind: Service
metadata: {name: safe}
spec: {publishNotReadyAddresses: true, selector: {app.kubernetes.io/name: vault, app.kubernetes.io/instance: safe, component: server}, ports: [{name: http, port: 8200}]}
