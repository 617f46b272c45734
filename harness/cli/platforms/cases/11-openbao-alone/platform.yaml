# exit: 0
# prints: vault of openbao/openbao-helm, 3 nodes
# can run: vault-leader-killed
source:
  - {manifests: safe.yaml, namespace: team}
