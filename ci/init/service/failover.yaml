name: SERVICE-survives-failover
about: When the PostgreSQL primary is killed, SERVICE loses no write and serves again soon after the failover.
stack: {versions: current, postgres: 3, SERVICE: 1}  # raise the count if SERVICE runs with several replicas
load:
  - {workload: SERVICE.api, rate: 20/s, timeout: 2s}
faults:
  - {at: 5s, do: kill, target: postgres.primary, for: 17s}
duration: 32s
stretch: true  # chamber lengthens the faults and the duration if your servers' timeouts are longer than its fast ones
checks:
  - {roles_changed: postgres.primary}
  - {outage: SERVICE.api, at_most: postgres.failover_budget, total: postgres.failover_budget}
