# exit: 0
# prints: vault of hashicorp/vault-helm, 3 nodes
# prints: release.yaml:6
# can run: vault-leader-killed
source:
  - {manifests: release.yaml, namespace: team}
charts: ../charts
offline: true
