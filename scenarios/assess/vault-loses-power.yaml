# yaml-language-server: $schema=../../harness/schemas/scenario.json
name: vault-loses-power
about: All Vault nodes lose power.
# It names no seal, so that yours is tested. With key shares, which are the default, it fails: Vault stays sealed.
stack: {vault: 3}
stretch: false
load:
  - {workload: vault.register, rate: 20/s, keys: 10}
steps:
  - {do: lose_power, target: vault.all, for: 3s}
checks:
  - {linearizable: vault.register}
  - {self_heals: vault.register}
fails_when:
  about: Vault needs key shares to unseal.
  set: [stack.vault.seal=shamir]
  checks: [self_heals]
