# yaml-language-server: $schema=../../harness/schemas/scenario.json
name: postgres-failsafe-primary-unrouted
about: In failsafe mode the primary serves through a silent outage of the Kubernetes API that outlasts its lock.
stack: {postgres: {nodes: 3, failsafe: true}, loadbalancer: 1}
load:
  - {workload: postgres.append, rate: 20/s, keys: 10, timeout: 2s}
faults:
  - {at: 3s, do: stop_api, for: 36s}
duration: 50s
checks:
  - {no_lost_acks: postgres.append}
  - {outage: postgres.append, at_most: 3s, total: 3s}
  - {roles_kept: postgres.primary}
known_defects:
  - server: patroni
    versions: ">=3.1.2, <=4.1.6"
    checks: [outage postgres.append, roles_kept postgres.primary]
    after: stop_api
    log: continue to run as a leader because failsafe mode is enabled
    about: With the Kubernetes API as its DCS, a primary in failsafe mode keeps leading but answers 503 on /primary, so HAProxy drops it.
