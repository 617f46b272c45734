# yaml-language-server: $schema=../../harness/schemas/scenario.json
name: vault-pod-deleted
about: The Vault leader's pod is deleted.
stack: {vault: 3}
stretch: false
load:
  - {workload: vault.register, rate: 20/s, keys: 10}
steps:
  - {do: delete_pod, target: vault.leader}
checks:
  - {linearizable: vault.register}
fails_when:
  about: A proxy in front of each node acknowledges every 50th write and drops it.
  set: [stack.vault.broken=drops_acknowledged_writes]
  checks: [linearizable]
