# exit: 0
# prints: vault of openbao/openbao-helm
# prints: objectstore of minio/minio
# can run: vault-leader-killed
# can run: objectstore-node-lost
# not run: postgres-primary-host-lost
source:
  - {manifests: safe.yaml, namespace: team}
  - {manifests: blobs.yaml, namespace: team}
