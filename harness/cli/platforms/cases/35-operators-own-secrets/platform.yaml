# exit: 0
# prints: with the keys in Secret keys/shares
# omits: : generated
# omits: front-door
source:
  - {manifests: safe.yaml}
