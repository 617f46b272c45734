# yaml-language-server: $schema=../../../../harness/schemas/scenario.json
# Begins as chamber's own, which `chamber describe failover/vault-leader-killed` prints, and says only what differs here.
about: Killing the leader of our Vault loses no acknowledged secret.
extends: failover/vault-leader-killed
stack: {vault: {nodes: 3}, versions: current}
duration: 30s
fails_when:
  about: A proxy in front of each node acknowledges every 50th write and drops it.
  set: [stack.vault.broken=drops_acknowledged_writes]
  checks: [linearizable]
