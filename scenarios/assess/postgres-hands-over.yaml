# yaml-language-server: $schema=../../harness/schemas/scenario.json
name: postgres-hands-over
about: The PostgreSQL primary switches over.
stack: {postgres: 3}
stretch: false
load:
  - {workload: postgres.append, rate: 20/s, keys: 10}
steps:
  - {do: postgres.switchover}
checks:
  - {no_lost_acks: postgres.append}
