apiVersion: apps/v1
kind: Deployment
metadata: {name: opener, namespace: keys}
spec:
  selector: {matchLabels: {app: opener}}
  template:
    metadata: {labels: {app: opener}}
    spec:
      containers:
        - name: opener
          image: hashicorp/vault:1.21
          command: [sh, -c, 'while sleep 2; do for k in "$A" "$B" "$C"; do vault operator unseal "$k"; done; done']
          env:
            - {name: VAULT_ADDR, value: "http://safe.keys.svc:8200"}
          envFrom: [{secretRef: {name: shares}}]
