# yaml-language-server: $schema=../../harness/schemas/scenario.json
name: vault-older-snapshot-restored
about: Restoring a Vault snapshot that is ten seconds old keeps every earlier secret, and leaves no database role without a lease if the leases are revoked first.
stack: {vault: {nodes: 3, storage: raft}, postgres: 1}
setup:
  - run: >-
      vault write database/roles/reports db_name=postgres default_ttl=24h
      creation_statements="CREATE ROLE \"{{name}}\" LOGIN PASSWORD '{{password}}'"
load:
  - {workload: vault.register, rate: 20/s, keys: 40, timeout: 2s}
  - {workload: vault.database_credentials, rate: 5/s, timeout: 3s}
faults:
  - {at: 3s, as: backup, do: run, command: vault operator raft snapshot save $STEP_DIR/snapshot}
  - {at: 3s, when: {end_of: backup}, within: 6s, as: logins, do: run, command: 'for n in 1 2 3; do vault read -field=username database/creds/reports; echo; done'}
  - {at: 3s, when: {end_of: logins}, within: 10s, after: 8s, as: revocation, do: run, command: vault lease revoke -prefix -sync database/creds/reports}
  - {at: 3s, when: {end_of: revocation}, within: 20s, as: restore, do: run, command: vault operator raft snapshot restore $STEP_DIR/snapshot, target: vault.all, rolls_back_to: backup}
duration: 32s
checks:
  - {outage: vault.register, at_most: 15s, total: 15s}
  - {outage: vault.database_credentials, at_most: 15s, total: 15s}
  # The snapshot has no lease of this Vault role.
  - {name: roles without a lease, command: psql -Atc "select count(*) from pg_roles where rolname like 'v-%-reports-%'", at_most: 0, when: end}
fails_when:
  about: The leases are not revoked first, so Vault forgets them and never drops their roles.
  set: ['faults[2].command=vault list sys/leases/lookup/database/creds/reports']
  checks: [command roles without a lease]
