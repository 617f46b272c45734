# A neighbour that no test may touch. It serves /health and /api/v1/query from files, which bystander.py changes.
apiVersion: v1
kind: Namespace
metadata: {name: bystander}
---
apiVersion: v1
kind: Secret
metadata: {name: web, namespace: bystander}
stringData: {api-key: test-only-bystander}
---
apiVersion: v1
kind: Service
metadata: {name: web, namespace: bystander}
spec:
  selector: {app: web}
  ports: [{name: http, port: 80, targetPort: 8080}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: web, namespace: bystander}
spec: {maxUnavailable: 0, selector: {matchLabels: {app: web}}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: web, namespace: bystander}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata:
      labels: {app: web}
    spec:
      terminationGracePeriodSeconds: 1
      securityContext: {runAsUser: 1000, runAsGroup: 1000, runAsNonRoot: true}
      containers:
        - name: web
          image: ${MINIO_IMAGE} # for its BusyBox
          command: [/bin/sh, -ec, "mkdir -p /www/api/v1; echo ok >/www/index.html; exec httpd -f -p 8080 -h /www"]
          # The probe does not ask for /health, so that the pod stays in its Service while that fails.
          readinessProbe: {httpGet: {path: /, port: 8080}, periodSeconds: 5, timeoutSeconds: 3}
          volumeMounts: [{name: www, mountPath: /www}]
      volumes: [{name: www, emptyDir: {}}]
