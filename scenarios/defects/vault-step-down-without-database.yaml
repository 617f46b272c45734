# yaml-language-server: $schema=../../harness/schemas/scenario.json
name: vault-step-down-without-database
about: A Vault leader that cannot reach the database hands over within the election budget and loses no secret; database credentials are issued again within 9 s.
stack: {vault: 3, postgres: 1}
load:
  - {workload: vault.register, rate: 50/s, keys: 10, timeout: 2s}
  # A third of these operations make Vault call the database, and one such call must be pending at the step-down.
  - {workload: vault.database_credentials, rate: 5/s, timeout: 20s}
faults:
  - {at: 6s, do: partition, target: vault.leader, to: loadbalancer.all, for: 20s}
  - {at: 9s, do: vault.step-down}
duration: 44s
checks:
  - {outage: vault.register, at_most: raft.election_budget}
  - {outage: vault.database_credentials, at_most: 9s}  # 3 s until the step-down, then the election budget
  - {linearizable: vault.register}
  - {roles_changed: vault.leader}
known_defects:
  - server: vault
    versions: ">=1.21, <2"
    checks: [outage vault.register, outage vault.database_credentials, roles_changed vault.leader]
    about: A leader that steps down serves nothing, but keeps the HA lock until its requests to the unreachable database end.
    upstream: hashicorp/vault#10619
