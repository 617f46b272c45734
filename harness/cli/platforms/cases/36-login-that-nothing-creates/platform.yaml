# exit: 2
# prints: keys has no Secret kept
source:
  - {manifests: ../38-own-unsealer/safe.yaml}
vault: {login: kept}
