# yaml-language-server: $schema=../../harness/schemas/scenario.json
name: postgres-node-lost
about: The PostgreSQL primary's Kubernetes node is lost.
stack: {postgres: 3, kubernetes: {nodes: 3}}
stretch: false
load:
  - {workload: postgres.append, rate: 20/s, keys: 10}
steps:
  - {do: stop_node, target: postgres.primary, for: 10m, until: {served: postgres.append}}
checks:
  - {no_lost_acks: postgres.append}
  - {self_heals: postgres.append}
