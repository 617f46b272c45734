# exit: 0
# prints: Secret team/blobs-root: generated with rootPassword, rootUser
# can run: vault-leader-killed
# can run: objectstore-node-lost
source:
  - {manifests: safe.yaml, namespace: team}
  - {manifests: blobs.yaml, namespace: team}
