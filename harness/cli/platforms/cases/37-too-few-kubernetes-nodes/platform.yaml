# exit: 2
# prints: `kubernetes: {nodes: 4}`
source:
  - {manifests: safe.yaml}
