# exit: 0
# prints: set spec.enableSuperuserAccess
# can run: postgres-primary-host-lost
source:
  - {helm: ../10-operator-not-ready-yet/operator, namespace: system}
  - {manifests: books.yaml, namespace: team}
postgres: {failover: 60s}
