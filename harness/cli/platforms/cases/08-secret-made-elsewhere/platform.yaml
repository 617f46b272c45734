# exit: 0
# prints: Secret team/made-by-hand: generated with ca.crt, tls.crt, tls.key
# can run: vault-leader-killed
source:
  - {manifests: safe.yaml, namespace: team}
