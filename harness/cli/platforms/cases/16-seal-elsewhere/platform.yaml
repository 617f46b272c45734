# exit: 0
# prints: replaced seal "transit"
# prints: StatefulSet chamber-transit/chamber-transit: added
# omits: transit stops working
# omits: transit of chamber's
# can run: vault-leader-killed
# can run: transit-provider-down
# not run: rekey-under-load
source:
  - {manifests: safe.yaml, namespace: team}
