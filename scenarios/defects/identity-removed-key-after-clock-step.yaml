# yaml-language-server: $schema=../../harness/schemas/scenario.json
name: identity-removed-key-after-clock-step
about: ZITADEL refuses a machine key that is removed just after the database's clock stepped back by 10 s.
stack: {identity: {nodes: 1, engine: zitadel}}  # the stand-in has no projections
load:
  - {workload: identity.token, rate: 5/s, grant: private_key_jwt, keys: 2}
faults:
  - {at: 2s, do: identity.rotate-machine-keys, overlap: 5s}
  - {at: 5s, do: skew_clock, target: postgres.all, by: 10s, behind: true, for: 5s}
duration: 24s
checks:
  - {upheld: identity.rotate-machine-keys}
  - {outage: identity.token, at_most: 12s, total: 12s}  # the step, and 2 s
known_defects:
  - server: zitadel
    versions: ">=4, <5"
    checks: [upheld identity.rotate-machine-keys]
    after: skew_clock
    about: The removal gets an earlier position than the projection has reached, so it is never projected and the key stays valid.
    upstream: zitadel/zitadel#8517
