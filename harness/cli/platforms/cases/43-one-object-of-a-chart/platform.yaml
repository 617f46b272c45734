# exit: 0
# prints: vault of hashicorp/vault-helm, 3 nodes
source:
  - {argocd: application.yaml, only: [StatefulSet/team/safe]}
charts: ../charts
offline: true
