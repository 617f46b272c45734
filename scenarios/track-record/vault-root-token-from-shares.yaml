# yaml-language-server: $schema=../../harness/schemas/scenario.json
name: vault-root-token-from-shares
about: A quorum of key shares, without any token, generates a root token, and at least 99 % of requests succeed meanwhile.
stack: {vault: 1}
load:
  - {workload: vault.register, rate: 50/s, keys: 5}
faults:
  - {at: 2s, do: vault.generate-root}
duration: 6s
checks:
  - {upheld: vault.generate-root}
  - {availability: vault.register, at_least: 99%}
known_defects:
  - server: vault
    versions: ">=2.0"
    checks: [upheld vault.generate-root]
    about: By design, sys/generate-root also needs a token, so a team that holds only key shares is locked out.
    upstream: hashicorp/web-unified-docs#2190
