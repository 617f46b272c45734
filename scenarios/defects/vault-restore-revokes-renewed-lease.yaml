# yaml-language-server: $schema=../../harness/schemas/scenario.json
name: vault-restore-revokes-renewed-lease
about: A database login whose lease was renewed for an hour still works after Vault is restored from a snapshot from before the renewal.
stack: {vault: {nodes: 3, storage: raft}, postgres: 1}
setup:
  - run: >-
      vault write database/roles/reports db_name=postgres default_ttl=8s max_ttl=24h
      creation_statements="CREATE ROLE \"{{name}}\" LOGIN PASSWORD '{{password}}' VALID UNTIL '{{expiration}}'"
      revocation_statements='DROP ROLE IF EXISTS "{{name}}"'
load:
  - {workload: vault.database_credentials, rate: 5/s, timeout: 3s}
faults:
  - at: 2s
    as: backup
    do: run
    command: |
      lease=$(vault read -field=lease_id database/creds/reports)
      vault operator raft snapshot save $STEP_DIR/snapshot
      vault lease renew -increment=1h $lease
  - {at: 2s, when: {end_of: backup}, within: 8s, after: 10s, as: restore, do: run, command: vault operator raft snapshot restore $STEP_DIR/snapshot, target: vault.all, rolls_back_to: backup}
duration: 28s
checks:
  - {outage: vault.database_credentials, at_most: 15s, total: 15s}
  - {name: renewed logins, command: psql -Atc "select count(*) from pg_roles where rolname like 'v-%-reports-%' and rolvaliduntil > now()", at_least: 1, when: end}
known_defects:
  - server: vault
    versions: ">=1.21, <2"
    checks: [command renewed logins]
    log: "revoked lease: lease_id=database/creds/reports/"
    about: A restored Vault at once revokes every lease that has expired according to the snapshot, and has no mode that prevents it.
    upstream: hashicorp/vault#22275
