# yaml-language-server: $schema=../../harness/schemas/scenario.json
name: vault-key-service-down
about: The Vault leader restarts while the seal's key service is down.
stack: {vault: {nodes: 3, seal: transit}}
stretch: false
load:
  - {workload: vault.register, rate: 20/s, keys: 10}
steps:
  - {name: keys, do: kill, target: transit-0, for: 30s, until: {served: vault.register}}
faults:
  - {do: restart, target: vault.leader, when: {start_of: keys}}
checks:
  - {linearizable: vault.register}
  - {self_heals: vault.register}
fails_when:
  about: There is only one node, and it cannot start without the key service.
  set: [stack.vault.nodes=1, 'steps[0].for=12s']
  checks: [self_heals]
