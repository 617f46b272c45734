# exit: 0
# prints: its database is books-rw.team.svc
# can run: identity-node-killed
source:
  - {helm: ../10-operator-not-ready-yet/operator, namespace: system}
  - {manifests: all.yaml, namespace: team}
postgres: {failover: 60s}
