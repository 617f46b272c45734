# exit: 0
# prints: a dead node stays a stale endpoint
# prints: vault has no persistent volume
source:
  - {manifests: safe.yaml, namespace: team}
