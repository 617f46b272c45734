# yaml-language-server: $schema=../../harness/schemas/scenario.json
name: postgres-standby-lost
about: A PostgreSQL standby's host is lost.
stack: {postgres: 3}
stretch: false
load:
  - {workload: postgres.append, rate: 20/s, keys: 10}
steps:
  - {do: partition, target: postgres.sync_or_replica, for: 10m, until: {served: postgres.append}}
checks:
  - {no_lost_acks: postgres.append}
  - {self_heals: postgres.append}
fails_when:
  about: Commits must wait for a standby, and the lost one is the only one.
  set: [stack.postgres.nodes=2, stack.postgres.replication=strict, 'steps[0].for=15s']
  checks: [self_heals]
