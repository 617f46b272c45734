# yaml-language-server: $schema=../../harness/schemas/scenario.json
name: postgres-primary-replaced
about: When the primary loses its volume, no acknowledged row is lost, and the empty node becomes a standby.
stack: {postgres: 3}
load:
  - {workload: postgres.append, rate: 20/s, keys: 10, timeout: 2s, clients: 64}
faults:
  - {at: 2s, do: replace, target: postgres.primary, for: 15s}
duration: 30s
checks:
  - {no_lost_acks: postgres.append}
  - {outage: postgres.append, at_most: postgres.failover_budget, total: postgres.failover_budget}
  - {roles_changed: postgres.primary}
fails_when:
  about: Replication is asynchronous and the standbys are behind, so the volume had the only copy of some commits.
  set:
    - stack.postgres.replication=asynchronous
    - 'faults=[{at: 1s, do: partition, target: postgres.primary, to: postgres.replica, direction: out, for: 4s}, {at: 3s, do: replace, target: postgres.primary, for: 15s}]'
  checks: [no_lost_acks postgres.append]
