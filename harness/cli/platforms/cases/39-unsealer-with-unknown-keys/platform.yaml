# exit: 0
# prints: Deployment keys/opener reads its key shares from a place that chamber cannot fill
# omits: until somebody unseals it
# can run: vault-killed-and-back
# not run: vault-unseals-unattended
source:
  - {manifests: ../38-own-unsealer/safe.yaml}
  - {manifests: opener.yaml}
