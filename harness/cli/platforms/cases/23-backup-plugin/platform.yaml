# exit: 0
# prints: removed spec.plugins
# can run: postgres-primary-host-lost
source:
  - {helm: ../10-operator-not-ready-yet/operator, namespace: system}
  - {manifests: books.yaml, namespace: team}
postgres: {failover: 60s}
