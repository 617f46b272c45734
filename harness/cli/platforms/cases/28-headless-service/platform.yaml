# exit: 0
# prints: headless
# can run: vault-leader-killed
source:
  - {manifests: safe.yaml, namespace: team}
