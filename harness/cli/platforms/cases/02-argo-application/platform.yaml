# exit: 0
# prints: vault of hashicorp/vault-helm, 3 nodes
# prints: application.yaml:1
# can run: vault-leader-killed
source:
  - {manifests: application.yaml, namespace: team}
charts: ../charts
offline: true
