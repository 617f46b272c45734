# exit: 0
# prints: ServiceMonitor team/safe: left out
# prints: HTTPRoute team/safe: left out
# prints: safe.yaml:41
# can run: vault-leader-killed
source:
  - {manifests: safe.yaml, namespace: team}
