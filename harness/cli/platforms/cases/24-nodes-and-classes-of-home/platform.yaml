# exit: 0
# prints: PriorityClass precious: created
# prints: example.test/shelf=upper
# can run: vault-leader-killed
source:
  - {manifests: safe.yaml, namespace: team}
