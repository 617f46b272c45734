# yaml-language-server: $schema=../../harness/schemas/scenario.json
name: postgres-stale-primary-returns
about: A replaced primary whose Patroni was paused does not take the leader lock back, so no acknowledged row is lost; service resumes within 45 s.
stack: {postgres: {nodes: 2, ttl: 20s}, dcs: 1, loadbalancer: 1}  # every Patroni release accepts this ttl
load:
  - {workload: postgres.append, rate: 50/s, keys: 10, timeout: 2s}
faults:
  # PostgreSQL keeps running on both nodes. The first Patroni resumes after its successor's lock has expired too.
  - {at: 2s, do: pause, target: postgres.primary, program: patroni, for: 58s}
  - {at: 35s, do: pause, target: postgres.primary, program: patroni, for: 31s}
duration: 82s
checks:
  - {no_lost_acks: postgres.append}
  - {outage: postgres.append, at_most: 45s}  # the second pause, and 14 s to take the lock and resynchronise
known_defects:
  # Patroni 3.1.0 added a timeline check for this case, but it did not stop the paused primary in 3.1.0 or 3.1.2.
  - server: patroni
    versions: <=3.1.2
    checks: [no_lost_acks postgres.append]
    about: A replaced primary takes the free leader lock back, which discards its successor's commits.
    upstream: patroni/patroni#2779
