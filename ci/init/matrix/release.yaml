# yaml-language-server: $schema=../../../harness/schemas/matrix.json
# What a release is held to by gate.yaml. `chamber matrix plan release --check` lists the cases that a machine cannot run.
name: release
about: Our scenarios and the built-in ones that suit a hosted runner, on the whole platform and on kind.
axes:
  configuration: [minimal, complete]
  substrate: [local, kind]
  scenario: ['*']
# A scenario runs on kind, which needs Docker, only if it needs Kubernetes or is included below.
cover: first-substrate
# The cases of the built-in matrix full-stack. To add one, add it to the constraint too.
include:
  - configuration: complete
    substrate: kind
    scenario:
      - failover/identity-survives-postgres-failover
      - failover/postgres-switchover
      - recovery/vault-away-others-serve
      - seal/transit-auto-unseal
      - rotation/identity-machine-key-rotated
      - rotation/database-static-role-rotated-under-load
      - latency/steady-state
      - latency/lossy-link
constraints:
  - if: {configuration: complete, substrate: kind}
    then:
      scenario:
        - failover/identity-survives-postgres-failover
        - failover/postgres-switchover
        - recovery/vault-away-others-serve
        - seal/transit-auto-unseal
        - rotation/identity-machine-key-rotated
        - rotation/database-static-role-rotated-under-load
        - latency/steady-state
        - latency/lossy-link
    because: the other cases on kind have only the components that their scenario names
exclude:
  - {scenario: defects/*, because: "they reproduce known upstream defects, which the gate refuses without a waiver"}
  - {scenario: track-record/*, because: "they reproduce upstream bugs of particular releases"}
  - {scenario: deployment/*-upgraded*, because: "they upgrade between fixed versions; extend one in ours/ with the versions that we run"}
  - {scenario: deployment/state-locked, because: "it needs OpenTofu; remove this line if we keep its state in MinIO"}
  - {scenario: seal/root-token-revoked-and-regenerated, because: "from 2.0 on, Vault generates no root token from shares alone"}
  - {scenario: seal/kms-*, because: "their KMS is an emulator, which the gate's rule real_engines refuses"}
  - {scenario: failover/postgres-killed-for-memory, because: "it needs root, and jobs on hosted runners are not root"}
  - {scenario: failover/*-clock-*, because: "skew_clock needs amd64; remove this line if every runner has it"}
  - {configuration: minimal, substrate: local, because: a local case has the whole platform}
run: {retries: 1}
