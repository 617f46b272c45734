# yaml-language-server: $schema=../../harness/schemas/scenario.json
name: vault-node-replaced
about: A Vault node that has lost its volume joins again and becomes a voter, so the cluster then survives losing its leader.
stack: {vault: 3}
load:
  - {workload: vault.register, rate: 30/s, keys: 10, timeout: 2s}
faults:
  - {at: 2s, as: rebuild, do: replace, target: vault.standby.one, for: 3s}
  - {at: 2s, when: {recovery_from: rebuild}, within: 28s, do: kill, target: vault.leader, for: 8s}
duration: 40s
checks:
  - {linearizable: vault.register}
  - {outage: vault.register, at_most: raft.election_budget, total: raft.election_budget}
  - {roles_changed: vault.leader}
fails_when:
  about: The leader dies before the new node has joined, so only one of two voters is left.
  set: ['faults[1].when={end_of: rebuild}', 'faults[1].within=8s', 'faults[1].for=12s']
  checks: [outage vault.register]
