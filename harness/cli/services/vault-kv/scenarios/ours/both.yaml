name: both
about: The built-in and the declared workload get the same verdicts when the Vault leader is killed.
stack: {vault: 3, kv: 1}
load:
  - {workload: vault.register, rate: 60/s, keys: 5}
  - {workload: kv.register, rate: 60/s, keys: 5}
faults:
  - {at: 2s, do: kill, target: vault.leader, for: 4s}
duration: 12s
stretch: true  # chamber lengthens the faults and the duration if your servers' timeouts are longer than its fast ones
checks:
  - {linearizable: vault.register}
  - {linearizable: kv.register}
  - {no_lost_acks: vault.register}
  - {no_lost_acks: kv.register}
  - {roles_changed: vault.leader}
