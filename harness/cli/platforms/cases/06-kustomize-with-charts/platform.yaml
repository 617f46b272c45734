# exit: 0
# prints: 3 nodes
# can run: vault-leader-killed
source:
  - {kustomize: base, namespace: team}
