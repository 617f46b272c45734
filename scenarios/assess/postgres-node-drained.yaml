# yaml-language-server: $schema=../../harness/schemas/scenario.json
name: postgres-node-drained
about: The PostgreSQL primary's Kubernetes node is drained for 30 s.
stack: {postgres: 3, kubernetes: {nodes: 3}}
stretch: false
load:
  - {workload: postgres.append, rate: 20/s, keys: 10}
steps:
  - {do: drain, target: postgres.primary, for: 30s}
checks:
  - {no_lost_acks: postgres.append}
  - {self_heals: postgres.append}
fails_when:
  about: Replication is asynchronous, and the standbys are cut off, so the failover loses commits.
  set:
    - stack.postgres.replication=asynchronous
    - 'faults=[{at: 1s, do: partition, target: postgres.primary, to: postgres.replica, for: 25s}]'
    - duration=45s
  checks: [no_lost_acks]
