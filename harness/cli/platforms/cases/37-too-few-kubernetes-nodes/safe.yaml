apiVersion: v1
kind: ConfigMap
metadata: {name: safe, namespace: keys}
data:
  server.hcl: |
    disable_mlock = true
    listener "tcp" {
      address = "0.0.0.0:8200"
      tls_disable = true
    }
    storage "raft" { path = "/data" }
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: safe, namespace: keys}
spec:
  serviceName: safe
  replicas: 4
  selector: {matchLabels: {app: safe}}
  template:
    metadata: {labels: {app: safe}}
    spec:
      volumes: [{name: config, configMap: {name: safe}}]
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - {labelSelector: {matchLabels: {app: safe}}, topologyKey: kubernetes.io/hostname}
      containers:
        - name: server
          image: hashicorp/vault:1.21
          command: [vault, server, -config=/config/server.hcl]
          volumeMounts: [{name: config, mountPath: /config}, {name: data, mountPath: /data}]
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: v1
kind: Service
metadata: {name: safe, namespace: keys}
spec: {selector: {app: safe}, ports: [{name: http, port: 8200}]}
