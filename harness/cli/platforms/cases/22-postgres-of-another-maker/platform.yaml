# exit: 0
# prints: postgres of the PostgreSQL image, 1 node
# can run: postgres-killed-and-back
# not run: postgres-primary-host-lost
source:
  - {manifests: books.yaml, namespace: team}
postgres: {failover: 60s}
