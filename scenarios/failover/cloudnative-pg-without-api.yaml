# yaml-language-server: $schema=../../harness/schemas/scenario.json
name: cloudnative-pg-without-api
about: CloudNativePG's primary keeps serving through a short outage of the Kubernetes API, and keeps its role afterwards.
stack: {postgres: {nodes: 3, manager: cloudnative-pg}}
load:
  - {workload: postgres.append, rate: 20/s, keys: 10, timeout: 2s}
faults:
  - {at: 3s, do: stop_api, for: 16s}
duration: 40s
checks:
  - {no_lost_acks: postgres.append}
  - {outage: postgres.append, at_most: 3s, total: 3s}
  - {roles_kept: postgres.primary}
fails_when:
  about: The primary dies meanwhile, and without the API nothing replaces it.
  set: ['faults=[{at: 3s, do: stop_api, for: 16s}, {at: 5s, do: kill, target: postgres.primary, for: 15s}]']
  checks: [outage postgres.append]
