# exit: 0
# prints: postgres has one node
# can run: postgres-killed-and-back
# not run: postgres-primary-host-lost
source:
  - {helm: ../10-operator-not-ready-yet/operator, namespace: system}
  - {manifests: books.yaml, namespace: team}
postgres: {failover: 60s}
