# yaml-language-server: $schema=../../harness/schemas/scenario.json
name: postgres-rewind-interrupted
about: A former primary rejoins although the new primary restarts during its pg_rewind, and no acknowledged row is lost.
stack: {postgres: 2, dcs: 1, loadbalancer: 1}
load:
  - {workload: postgres.append, rate: 60/s, keys: 10, timeout: 2s}
faults:
  - {at: 2s, do: partition, target: postgres.primary, to: postgres.replica, for: 2s}  # the primary gets WAL that the replica lacks
  - {at: 3s, do: kill, target: postgres.primary, for: 15s}
  - {at: 17s, do: thin, target: postgres.primary, to: postgres.all, per_second: 256KiB, for: 12s}  # slows the rewind
  - {at: 27s, do: restart, target: postgres.primary}
duration: 50s
checks:
  - {no_lost_acks: postgres.append}
  - {outage: postgres.append, at_most: patroni.failover_budget}
known_defects:
  - server: patroni
    versions: <=3.1.2
    checks: [nodes recovered]
    about: An interrupted pg_rewind removes WAL that the next attempt needs, and Patroni does not rebuild the node.
    upstream: patroni/patroni#3652
