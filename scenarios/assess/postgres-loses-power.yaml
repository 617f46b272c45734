# yaml-language-server: $schema=../../harness/schemas/scenario.json
name: postgres-loses-power
about: All PostgreSQL nodes lose power for 3 s.
stack: {postgres: 3}
stretch: false
# With `synchronous_commit: off`, only the commits of the last 200 ms (wal_writer_delay) are at risk.
load:
  - {workload: postgres.append, rate: 100/s, keys: 10, reads: 10%}
steps:
  - {do: lose_power, target: postgres.all, for: 3s}
checks:
  - {no_lost_acks: postgres.append}
  - {self_heals: postgres.append}
fails_when:
  about: PostgreSQL does not sync what it acknowledges.
  set: [stack.postgres.fsync=false]
  checks: [no_lost_acks]
