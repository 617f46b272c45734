# yaml-language-server: $schema=../../harness/schemas/scenario.json
name: postgres-primary-lost-during-rebuild
about: When the primary dies while an empty standby copies it, no acknowledged row is lost, and that standby copies the new primary.
stack: {postgres: 3}
load:
  - {workload: postgres.append, rate: 20/s, keys: 10, timeout: 2s, clients: 64}
faults:
  - {at: 2s, do: replace, target: postgres.replica.one, for: 14s}
  - {at: 15s, when: postgres.base_backup_started, within: 10s, do: kill, target: postgres.primary, for: 17s}
duration: 48s
checks:
  - {no_lost_acks: postgres.append}
  - {outage: postgres.append, at_most: postgres.failover_budget}
  - {roles_changed: postgres.primary}
fails_when:
  about: There is no other standby, so nobody can take over.
  set: [stack.postgres.nodes=2]
  checks: [outage postgres.append]
