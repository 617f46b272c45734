# exit: 0
# prints: `identity: {authority: NAME}`
# can run: postgres-primary-host-lost
# not run: identity-node-killed
source:
  - {helm: ../10-operator-not-ready-yet/operator, namespace: system}
  - {manifests: all.yaml, namespace: team}
postgres: {failover: 60s}
