# exit: 0
# prints: Secret files/login: generated with password, user, for
# prints: `images: {minio/minio: YOUR-REGISTRY/minio/minio}`
# can run: objectstore-killed-and-back
source:
  - {manifests: blobs.yaml}
  - {manifests: setup.yaml}
