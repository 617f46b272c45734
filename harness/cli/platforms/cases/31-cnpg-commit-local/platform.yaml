# exit: 0
# prints: no commit waits for a standby
# can run: postgres-switchover
source:
  - {helm: ../10-operator-not-ready-yet/operator, namespace: system}
  - {manifests: cluster.yaml}
