# exit: 0
# prints: vault has one node
# can run: vault-killed-and-back
# not run: vault-leader-killed
# not run: vault-quorum-lost-and-back
source:
  - {manifests: safe.yaml, namespace: team}
