# exit: 0
# prints: replaced seal "transit"
# can run: vault-leader-killed
source:
  - {manifests: safe.yaml, namespace: team}
