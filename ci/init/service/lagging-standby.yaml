# Finds reads that go to a standby and miss a write that was acknowledged.
name: SERVICE-survives-lagging-standby
about: While the standbys lag behind the PostgreSQL primary, SERVICE still reads what it has written.
stack: {versions: current, postgres: {nodes: 3, replication: asynchronous}, SERVICE: 1}
load:
  - {workload: SERVICE.api, rate: 20/s, timeout: 2s}
faults:
  - {at: 5s, do: delay, target: postgres.primary, to: postgres.replica, add: 500ms, for: 12s}
duration: 25s
checks:
  - {outage: SERVICE.api, at_most: 5s}
