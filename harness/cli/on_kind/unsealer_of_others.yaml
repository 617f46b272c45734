# Goes with small_stores_of_others.yaml: an unsealer whose Secret is not in the repository, and a hook that fails.
apiVersion: apps/v1
kind: Deployment
metadata: {name: opener, namespace: home}
spec:
  selector: {matchLabels: {app: opener}}
  template:
    metadata: {labels: {app: opener}}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: opener
          image: ${VAULT_IMAGE}
          command: [sh, -c, 'while sleep 2; do for k in "$A" "$B"; do vault operator unseal "$k"; done; done']
          env:
            - {name: VAULT_ADDR, value: "http://secrets.home.svc"}
            - {name: A, valueFrom: {secretKeyRef: {name: shares, key: key1}}}
            - {name: B, valueFrom: {secretKeyRef: {name: shares, key: key2}}}
---
apiVersion: batch/v1
kind: Job
metadata: {name: setup, namespace: home, annotations: {helm.sh/hook: post-install}}
spec:
  backoffLimit: 0
  template:
    spec:
      restartPolicy: Never
      containers: [{name: script, image: "${VAULT_IMAGE}", command: [sh, -c, exit 7]}]
