# yaml-language-server: $schema=../../harness/schemas/scenario.json
name: vault-stalls
about: The Vault leader stalls for 2 s.
stack: {vault: 3}
stretch: false
load:
  - {workload: vault.register, rate: 20/s, keys: 10}
steps:
  - {do: pause, target: vault.leader, for: 2s}
checks:
  - {linearizable: vault.register}
  - {roles_kept: vault.leader}
fails_when:
  about: The stall outlasts the election timeout.
  set: ['steps[0].for=30s']
  checks: [roles_kept]
