# exit: 0
# prints: commits stop waiting when no standby is there
# can run: postgres-switchover
source:
  - {helm: ../10-operator-not-ready-yet/operator, namespace: system}
  - {manifests: cluster.yaml}
