# yaml-language-server: $schema=../../harness/schemas/scenario.json
name: openbao-standby-misses-key-rotation
about: An OpenBao standby that was down during a rotation of the barrier key recovers, also if it needs a Raft snapshot.
stack:
  vault:
    nodes: 3
    engine: openbao
    standby_reads: true
    # With a short Raft log, a short absence is enough to need a snapshot.
    config: {storage: {raft: {trailing_logs: 10, snapshot_threshold: 10, snapshot_interval: 1s}}}
load:
  - {workload: vault.register, rate: 30/s, timeout: 2s}
faults:
  - {at: 2s, do: kill, target: vault.standby.one, for: 7s}
  - {at: 4s, do: vault.rotate-barrier}
duration: 24s
checks:
  - {staleness: vault.register, at_most: 15s}  # standby reads lag
  - {outage: vault.register, at_most: 3s, total: 3s}
known_defects:
  - server: openbao
    versions: ==2.7.2
    checks: [outage vault.register, service restored vault.register]
    after: vault.rotate-barrier
    log: no decryption key available for term
    about: A standby that serves reads learns a new barrier key only from the Raft log, so it misses one that arrives in a snapshot.
