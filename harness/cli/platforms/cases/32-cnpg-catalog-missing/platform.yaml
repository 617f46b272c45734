# exit: 2
# prints: no source has the image catalog
source:
  - {helm: ../10-operator-not-ready-yet/operator, namespace: system}
  - {manifests: cluster.yaml}
