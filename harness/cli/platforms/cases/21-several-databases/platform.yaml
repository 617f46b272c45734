# exit: 3
# prints: `postgres: {pods: "cnpg.io/cluster=books"}`
# not run: postgres-primary-host-lost
source:
  - {helm: ../10-operator-not-ready-yet/operator, namespace: system}
  - {manifests: books.yaml, namespace: team}
postgres: {failover: 60s}
