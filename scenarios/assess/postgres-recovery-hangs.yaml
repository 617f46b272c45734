# yaml-language-server: $schema=../../harness/schemas/scenario.json
name: postgres-recovery-hangs
about: The PostgreSQL primary crashes, and its recovery hangs for 60 s.
stack: {postgres: 3}
stretch: false
load:
  - {workload: postgres.append, rate: 20/s, keys: 10}
# A verdict needs a quarter of the operations to be acknowledged, also if none is during the fault.
steps:
  - {wait: 15s}
  - {do: postgres.hang-recovery, target: postgres.primary, for: 60s}
# Without `self_heals`: Patroni may be configured to wait for longer than the fault lasts, and that is only an outage.
checks:
  - {no_lost_acks: postgres.append}
fails_when:
  about: Commits do not wait for the disk, so the crash takes the last of them.
  set: [stack.postgres.synchronous_commit=off, 'load[0].rate=200/s', 'load[0].reads=10%', 'steps[1].for=5s']
  checks: [no_lost_acks]
