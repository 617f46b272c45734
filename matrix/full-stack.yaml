# yaml-language-server: $schema=../harness/schemas/matrix.json
# It needs Docker. `chamber gate FOLDER --rules full-stack` judges it, and refuses ZITADEL's stand-in.
name: full-stack
about: Failover, seal, rotation and latency, each case in its own kind cluster with Vault, ZITADEL, PostgreSQL and MinIO.
axes:
  environment: [production]
  configuration: [complete]
  substrate: [kind]
  # The first of each pair puts load on ZITADEL.
  scenario:
    - failover/identity-survives-postgres-failover
    - failover/postgres-switchover
    - recovery/vault-away-others-serve  # seals every Vault node
    - seal/transit-auto-unseal
    - rotation/identity-machine-key-rotated
    - rotation/database-static-role-rotated-under-load
    - latency/steady-state
    - latency/lossy-link
run: {retries: 0}
