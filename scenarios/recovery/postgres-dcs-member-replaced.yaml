# yaml-language-server: $schema=../../harness/schemas/scenario.json
name: postgres-dcs-member-replaced
about: An etcd member that has lost its volume is replaced, so the primary then keeps serving when another member dies.
stack: {postgres: {nodes: 2, store: etcd}, dcs: 3}
load:
  - {workload: postgres.append, rate: 20/s, keys: 10, timeout: 2s, clients: 64}
faults:
  - {at: 2s, as: rebuild, do: replace, target: dcs-2, for: 3s, rebuild_within: 20s}
  - {at: 2s, when: {recovery_from: rebuild}, within: 18s, do: kill, target: dcs-1, for: 12s}
duration: 34s
checks:
  - {no_lost_acks: postgres.append}
  - {outage: postgres.append, at_most: postgres.failover_budget}
fails_when:
  about: The empty member is started without being removed and added again, which etcd refuses.
  set: ['faults=[{at: 2s, do: wipe, target: dcs-2, for: 3s, rebuild_within: 20s}]']
  checks: [nodes recovered]
