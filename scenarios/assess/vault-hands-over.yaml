# yaml-language-server: $schema=../../harness/schemas/scenario.json
name: vault-hands-over
about: The Vault leader steps down.
stack: {vault: 3}
stretch: false
load:
  - {workload: vault.register, rate: 20/s, keys: 10}
steps:
  - {do: vault.step-down}
checks:
  - {roles_changed: vault.leader}
  - {linearizable: vault.register}
fails_when:
  about: A proxy in front of each node acknowledges every 50th write and drops it.
  set: [stack.vault.broken=drops_acknowledged_writes]
  checks: [linearizable]
