# yaml-language-server: $schema=../../harness/schemas/scenario.json
name: vault-leader-killed-without-api
about: Vault replaces a killed leader within the election budget while its nodes cannot reach the Kubernetes API.
stack: {vault: {nodes: 3, service_registration: true}}
load:
  - {workload: vault.register, rate: 20/s, keys: 10, timeout: 2s}
faults:
  - {at: 1s, do: partition, target: vault.all, to: kubernetes.api, for: 20s}
  - {at: 6s, do: kill, target: vault.leader, for: 25s}
duration: 55s  # the new leader's connection attempt backs off, and outlasts the partition
checks:
  - {linearizable: vault.register}
  - {outage: vault.register, at_most: raft.election_budget, total: raft.election_budget}
  - {roles_changed: vault.leader}
known_defects:
  - server: vault
    versions: ">=1.21, <2"
    checks: [outage vault.register, roles_changed vault.leader]
    after: kill
    about: With service_registration "kubernetes", a new leader serves nothing while it waits for the API to label its pod.
