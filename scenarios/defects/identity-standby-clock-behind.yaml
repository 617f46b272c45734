# yaml-language-server: $schema=../../harness/schemas/scenario.json
name: identity-standby-clock-behind
about: ZITADEL finds every user that it has created, although a switchover goes to a standby whose clock is 10 s behind.
stack: {identity: {nodes: 1, engine: zitadel}, postgres: 2}  # the stand-in has no projections
load:
  - {workload: identity.users, rate: 5/s, timeout: 3s}
faults:
  - {at: 1s, do: skew_clock, target: postgres.replica, by: 10s, behind: true, for: 20s}
  - {at: 6s, do: postgres.switchover}
duration: 30s
checks:
  - {no_lost_acks: identity.users}
  - {outage: identity.users, at_most: 12s, total: 12s}  # the step, and 2 s
  - {roles_changed: postgres.primary}
known_defects:
  - server: zitadel
    versions: ">=4, <5"
    checks: [no_lost_acks identity.users, no_stale_reads identity.users]
    after: skew_clock
    about: The new primary's clock gives events an earlier position than those already projected, so they are never projected.
    upstream: zitadel/zitadel#8517
