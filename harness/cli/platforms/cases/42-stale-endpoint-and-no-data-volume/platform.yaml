# exit: 0
# prints: a dead node stays a stale endpoint
# prints: vault has no persistent volume
# prints: added uninitcode=204 to the liveness probe
source:
  - {manifests: safe.yaml, namespace: team}
