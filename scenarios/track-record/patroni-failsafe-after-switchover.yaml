# yaml-language-server: $schema=../../harness/schemas/scenario.json
name: patroni-failsafe-after-switchover
about: A primary that was a replica during one etcd outage keeps serving through the next, and no acknowledged row is lost.
stack: {postgres: {nodes: 2, failsafe: true}, dcs: 1, loadbalancer: 1}
load:
  - {workload: postgres.append, rate: 50/s, keys: 10, timeout: 2s}
faults:
  # etcd is paused, not killed: the leader lock must expire, and a restarted etcd renews every lease.
  - {at: 2s, do: pause, target: dcs.all, for: 11s}
  - {at: 18s, do: postgres.switchover}
  - {at: 26s, do: pause, target: dcs.all, for: 11s}
duration: 50s
checks:
  - {no_lost_acks: postgres.append}
  - {served_again: postgres.append, within: 500ms}
  - {outage: postgres.append, at_most: patroni.switchover_budget}
known_defects:
  - server: patroni
    versions: <3.1.1
    checks: [served_again postgres.append, outage postgres.append]
    about: The new primary remembers the old primary's failsafe call, takes that node for the leader and demotes itself.
    upstream: patroni/patroni#2803
