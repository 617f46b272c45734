# yaml-language-server: $schema=../../harness/schemas/scenario.json
name: objectstore-restarts
about: The MinIO nodes restart in turn.
stack: {objectstore: 4, vault: 1}
stretch: false
load:
  - {workload: objectstore.put_get, rate: 20/s, keys: 10}
steps:
  - {name: node0, do: restart, target: objectstore-0}
  - {name: node1, do: restart, target: objectstore-1, when: {recovery_from: node0}, within: 5m}
  - {name: node2, do: restart, target: objectstore-2, when: {recovery_from: node1}, within: 5m}
  - {name: node3, do: restart, target: objectstore-3, when: {recovery_from: node2}, within: 5m}
checks:
  - {no_lost_acks: objectstore.put_get}
fails_when:
  about: A proxy in front of each node acknowledges every 50th write and drops it.
  set: [stack.objectstore.broken=drops_acknowledged_writes]
  checks: [no_stale_reads]
