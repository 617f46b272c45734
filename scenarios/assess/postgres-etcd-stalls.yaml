# yaml-language-server: $schema=../../harness/schemas/scenario.json
name: postgres-etcd-stalls
about: Patroni's etcd is lost for 9 s.
# That is just below Patroni's default retry_timeout, so it shows the cost of a shorter one.
stack: {postgres: 3}
stretch: false
load:
  - {workload: postgres.append, rate: 20/s, keys: 10}
steps:
  - {do: kill, target: dcs.all, for: 9s}
checks:
  - {no_lost_acks: postgres.append}
  - {self_heals: postgres.append}
