# yaml-language-server: $schema=../../harness/schemas/scenario.json
name: vault-api-lost
about: Vault is without the Kubernetes API for 45 s.
stack: {vault: 3}
stretch: false
load:
  - {workload: vault.register, rate: 20/s, keys: 10}
steps:
  - {do: stop_api, for: 45s}
checks:
  - {linearizable: vault.register}
  - {self_heals: vault.register}
fails_when:
  about: A proxy in front of each node acknowledges every 50th write and drops it.
  set: [stack.vault.broken=drops_acknowledged_writes, 'load[0].rate=100/s']
  checks: [linearizable]
