# exit: 3
# prints: its storage is "consul"
# not run: vault-leader-killed
source:
  - {manifests: safe.yaml, namespace: team}
