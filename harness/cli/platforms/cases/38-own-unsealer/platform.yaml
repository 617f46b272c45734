# exit: 0
# prints: Deployment keys/opener unseals it, and gets the real key shares in Secret keys/shares
# omits: until somebody unseals it
# can run: vault-unseals-unattended
# not run: vault-all-sealed-and-unsealed
source:
  - {manifests: safe.yaml}
  - {manifests: opener.yaml}
