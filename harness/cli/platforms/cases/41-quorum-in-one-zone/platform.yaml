# exit: 0
# prints: 4 of the 4 nodes of vault can share a zone
# prints: without the Kubernetes API:
# can run: vault-zone-lost
kubernetes: {nodes: 4, zones: 2}
source:
  - {manifests: ../37-too-few-kubernetes-nodes/safe.yaml}
