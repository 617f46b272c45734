# yaml-language-server: $schema=../../harness/schemas/scenario.json
name: vault-node-lost
about: The Vault leader's Kubernetes node is lost.
stack: {vault: 3, kubernetes: {nodes: 3}}
stretch: false
load:
  - {workload: vault.register, rate: 20/s, keys: 10}
steps:
  - {do: stop_node, target: vault.leader, for: 10m, until: {served: vault.register}}
checks:
  - {linearizable: vault.register}
  - {self_heals: vault.register}
