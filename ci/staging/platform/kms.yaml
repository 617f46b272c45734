# The key service that unseals Vault. It keeps its key in memory, so it must not be restarted.
apiVersion: v1
kind: Namespace
metadata: {name: kms}
---
apiVersion: v1
kind: Service
metadata: {name: kms, namespace: kms}
spec:
  selector: {app: kms}
  ports: [{name: http, port: 8200}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: kms, namespace: kms}
spec: {maxUnavailable: 0, selector: {matchLabels: {app: kms}}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: kms, namespace: kms}
spec:
  selector: {matchLabels: {app: kms}}
  template:
    metadata:
      labels: {app: kms}
    spec:
      terminationGracePeriodSeconds: 5
      securityContext: {runAsUser: 100, runAsGroup: 1000, runAsNonRoot: true}
      containers:
        - name: kms
          image: ${VAULT_IMAGE}
          command: [vault, server, -dev, -dev-no-store-token, "-dev-listen-address=0.0.0.0:8200", -dev-root-token-id=test-only-kms]
          env: [{name: HOME, value: /tmp}]
          readinessProbe: {httpGet: {path: /v1/sys/health, port: 8200}, periodSeconds: 5, timeoutSeconds: 3}
