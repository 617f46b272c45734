# yaml-language-server: $schema=../../harness/schemas/scenario.json
name: vault-restarts
about: The Vault nodes restart in turn.
stack: {vault: 3}
stretch: false
load:
  - {workload: vault.register, rate: 20/s, keys: 10}
steps:
  - {name: node0, do: restart, target: vault-0}
  - {name: node1, do: restart, target: vault-1, when: {recovery_from: node0}, within: 5m}
  - {name: node2, do: restart, target: vault-2, when: {recovery_from: node1}, within: 5m}
checks:
  - {linearizable: vault.register}
fails_when:
  about: A proxy in front of each node acknowledges every 50th write and drops it.
  set: [stack.vault.broken=drops_acknowledged_writes]
  checks: [linearizable]
