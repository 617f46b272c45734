# yaml-language-server: $schema=../../../../harness/schemas/scenario.json
# This file extends a built-in scenario and lists only the differences. It inherits PostgreSQL, ZITADEL and MinIO too.
# `chamber describe failover/vault-leader-killed` prints the built-in one.
about: Killing the leader of our Vault loses no acknowledged secret.
extends: failover/vault-leader-killed
stack: {vault: {nodes: 3}, versions: current}
duration: 30s
fails_when:
  about: A proxy in front of each node acknowledges every 50th write and drops it.
  set: [stack.vault.broken=drops_acknowledged_writes]
  checks: [linearizable]
