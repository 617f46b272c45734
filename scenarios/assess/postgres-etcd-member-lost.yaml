# yaml-language-server: $schema=../../harness/schemas/scenario.json
name: postgres-etcd-member-lost
about: An etcd member is lost for 30 s, and the primary's Patroni restarts meanwhile.
stack: {postgres: 3}
stretch: false
load:
  - {workload: postgres.append, rate: 20/s, keys: 10}
# The first address in a Patroni file is that of dcs-0. A running Patroni has learnt the other members from it, but one
# that starts knows only those in its file.
steps:
  - {name: member, do: kill, target: dcs-0, for: 30s}
faults:
  - {do: restart, target: postgres.primary, when: {start_of: member}, after: 2s}
checks:
  - {no_lost_acks: postgres.append}
  - {self_heals: postgres.append}
fails_when:
  about: etcd has one member, and the service is down for as long as that is.
  set: [stack.dcs.nodes=1, 'steps[0].for=15s', 'steps[0].until={served: postgres.append}']
  checks: [self_heals]
