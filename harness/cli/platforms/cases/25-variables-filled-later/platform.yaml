# exit: 2
# prints: safe.yaml:14
# prints: `variables: {REGISTRY: VALUE, VAULT_TAG: VALUE}`
source:
  - {manifests: safe.yaml, namespace: team}
