# yaml-language-server: $schema=../../../harness/schemas/matrix.json
# Every night, each time with new seeds. `chamber matrix plan nightly --check` lists the cases that a machine cannot run.
name: nightly
about: Our scenarios and the built-in ones that suit a hosted runner, each with the components that it names.
axes:
  environment: [production]
  configuration: [minimal]
  scenario: ['*']
exclude:
  - {scenario: defects/*, because: "they reproduce known upstream defects, which the gate refuses without a waiver"}
  - {scenario: track-record/*, because: "they reproduce upstream bugs of particular releases"}
  - {scenario: deployment/*, because: "they upgrade between fixed versions; extend one in ours/ with the versions that we run"}
  - {scenario: seal/kms-*, because: "their KMS is an emulator, which the gate's rule real_engines refuses"}
  - {scenario: failover/postgres-killed-for-memory, because: "it needs root, and jobs on hosted runners are not root"}
run: {retries: 1}
