# yaml-language-server: $schema=../../harness/schemas/scenario.json
name: postgres-many-clients
about: More and more clients connect to PostgreSQL.
stack: {postgres: 3}
stretch: false
load:
  - {workload: postgres.append, rate: 20/s, keys: 10}
steps:
  - {do: postgres.add-clients}
checks:
  - {no_lost_acks: postgres.append}
  - {self_heals: postgres.append}
fails_when:
  about: The primary also crashes, with commits that did not wait for the disk.
  set:
    - stack.postgres.synchronous_commit=off
    - load[0].rate=200/s
    - load[0].reads=10%
    - 'steps=[{do: postgres.add-clients, up_to: 20}, {do: crash, target: postgres.primary, program: postgres}]'
  checks: [no_lost_acks]
