# exit: 0
# prints: postgres of cloudnative-pg/cloudnative-pg, 3 nodes
# can run: postgres-primary-host-lost
source:
  - {helm: operator, namespace: system}
  - {manifests: books.yaml, namespace: team}
postgres: {failover: 60s}
