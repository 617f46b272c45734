# exit: 0
# prints: its root token is in root, and its shares in share-a, share-b
# can run: vault-leader-killed
source:
  - {manifests: safe.yaml, namespace: team}
vault: {login: safe-keys}
