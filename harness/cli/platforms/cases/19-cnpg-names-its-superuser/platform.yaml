# exit: 0
# prints: Secret team/books-admin
# can run: postgres-primary-host-lost
source:
  - {helm: ../10-operator-not-ready-yet/operator, namespace: system}
  - {manifests: books.yaml, namespace: team}
postgres: {failover: 60s}
