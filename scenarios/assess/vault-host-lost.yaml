# yaml-language-server: $schema=../../harness/schemas/scenario.json
name: vault-host-lost
about: The Vault leader's host is lost.
stack: {vault: 3}
stretch: false
load:
  - {workload: vault.register, rate: 20/s, keys: 10}
steps:
  - {do: partition, target: vault.leader, for: 10m, until: {served: vault.register}}
checks:
  - {linearizable: vault.register}
fails_when:
  about: A proxy in front of each node acknowledges every 50th write and drops it.
  set: [stack.vault.broken=drops_acknowledged_writes]
  checks: [linearizable]
