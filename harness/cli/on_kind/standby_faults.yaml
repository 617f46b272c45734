name: standby-faults
about: Restarting one standby and partitioning the other loses no row.
stack: {postgres: {nodes: 3, manager: cloudnative-pg, replication: asynchronous}}
load: [{workload: postgres.append, rate: 10/s}]
faults:
  - {at: 1s, do: partition, target: postgres-2, for: 8s}
  - {at: 2s, do: restart, target: postgres-1}
duration: 13s
stretch: true  # chamber lengthens the faults and the duration if your servers' timeouts are longer than its fast ones
checks: [{no_lost_acks: postgres.append}]
