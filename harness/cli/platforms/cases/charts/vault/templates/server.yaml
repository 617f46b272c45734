{{- $labels := dict "app.kubernetes.io/name" "vault" "app.kubernetes.io/instance" .Release.Name "component" "server" | toJson }}
apiVersion: v1
kind: ConfigMap
metadata: {name: {{ .Release.Name }}-config}
data:
  server.hcl: |
    listener "tcp" {
      address = "0.0.0.0:8200"
      tls_disable = true
    }
    storage "{{ ternary "raft" "file" .Values.server.ha.raft.enabled }}" { path = "/tmp/data" }
---
# Shows a test which values arrived.
apiVersion: v1
kind: ConfigMap
metadata: {name: {{ .Release.Name }}-probe, namespace: {{ .Release.Namespace }}}
data: {values: {{ toJson .Values.probe | quote }}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: {{ .Release.Name }}}
spec:
  replicas: {{ ternary .Values.server.ha.replicas 1 .Values.server.ha.enabled }}
  serviceName: {{ .Release.Name }}
  selector: {matchLabels: {{ $labels }}}
  template:
    metadata: {labels: {{ $labels }}}
    spec:
      volumes:
        - {name: config, configMap: {name: {{ .Release.Name }}-config}}
        {{- with .Values.server.secret }}
        - {name: extra, secret: {secretName: {{ . }}}}
        {{- end }}
      containers:
        - name: server
          image: hashicorp/vault:1.21
          command: [vault, server, -config=/config/server.hcl]
          volumeMounts: [{name: config, mountPath: /config}]
---
apiVersion: v1
kind: Service
metadata: {name: {{ .Release.Name }}}
spec: {selector: {{ $labels }}, ports: [{name: http, port: 8200}]}
