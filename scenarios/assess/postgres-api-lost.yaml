# yaml-language-server: $schema=../../harness/schemas/scenario.json
name: postgres-api-lost
about: PostgreSQL is without the Kubernetes API for 45 s.
stack: {postgres: 3}
stretch: false
load:
  - {workload: postgres.append, rate: 20/s, keys: 10}
# It outlasts Patroni's usual ttl, and the three failures of a usual probe.
steps:
  - {name: outage, do: stop_api, for: 45s}
checks:
  - {no_lost_acks: postgres.append}
  - {self_heals: postgres.append}
fails_when:
  about: The primary dies meanwhile, and without the API nothing replaces it.
  set:
    - 'steps[0].for=20s'
    - 'faults=[{do: kill, target: postgres.primary, when: {start_of: outage}, after: 2s, for: 15s, until: {served: postgres.append}}]'
  checks: [self_heals]
