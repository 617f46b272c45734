# exit: 0
# prints: vault of bank-vaults/vault-operator, 3 nodes
# prints: Secret team/safe-unseal-keys
# prints: no role lets an operator read it
# can run: vault-leader-killed
source:
  - {manifests: crd.yaml}
  - {manifests: safe.yaml, namespace: team}
  - {manifests: blobs.yaml, namespace: team}
