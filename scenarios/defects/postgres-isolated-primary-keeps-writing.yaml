# yaml-language-server: $schema=../../harness/schemas/scenario.json
name: postgres-isolated-primary-keeps-writing
about: With asynchronous replication, a primary whose Kubernetes node is cut off stops writing before a standby is promoted.
stack: {postgres: {nodes: 3, manager: cloudnative-pg, replication: asynchronous}, kubernetes: {nodes: 3}}
load:
  - {workload: postgres.append, rate: 20/s, keys: 20, timeout: 2s, clients: 64}
faults:
  - {at: 2s, do: partition_node, target: postgres.primary, for: 17s}
duration: 33s
checks:
  - {outage: postgres.append, at_most: postgres.failover_budget, total: postgres.failover_budget}
  - {roles_changed: postgres.primary}
known_defects:
  - server: cloudnative-pg
    versions: ">=1.27, <1.31"
    checks: [no split brain, no_lost_acks postgres.append, no_stale_reads postgres.append]
    after: partition_node
    about: "Open sessions keep committing on an isolated primary during its smart shutdown; `smartShutdownTimeout: 0` ends them."
    upstream: cloudnative-pg/cloudnative-pg#11280
