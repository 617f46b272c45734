# yaml-language-server: $schema=../../harness/schemas/scenario.json
name: postgres-operator-down
about: The primary keeps serving while CloudNativePG's operator is down, and keeps its role when the operator returns.
stack: {postgres: {nodes: 3, manager: cloudnative-pg}, pgoperator: 1}
load:
  - {workload: postgres.append, rate: 20/s, keys: 20, timeout: 2s, clients: 64}
faults:
  - {at: 1s, do: kill, target: pgoperator.all, for: 5s}
duration: 12s
checks:
  - {no_lost_acks: postgres.append}
  - {outage: postgres.append, at_most: 1s, total: 1s}
  - {availability: postgres.append, at_least: 99%}
  - {roles_kept: postgres.primary}
fails_when:
  about: The primary is killed meanwhile, and nothing promotes a standby.
  set: ['faults=[{at: 1s, do: kill, target: pgoperator.all, for: 5s}, {at: 2s, do: kill, target: postgres.primary, for: 4s}]']
  checks: [outage postgres.append]
