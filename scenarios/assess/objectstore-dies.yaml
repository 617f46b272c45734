# yaml-language-server: $schema=../../harness/schemas/scenario.json
name: objectstore-dies
about: A MinIO node dies.
stack: {objectstore: 4, vault: 1}
stretch: false
load:
  - {workload: objectstore.put_get, rate: 20/s, keys: 10}
steps:
  - {do: kill, target: objectstore.one, for: 10m, until: {served: objectstore.put_get}}
checks:
  - {no_lost_acks: objectstore.put_get}
fails_when:
  about: A proxy in front of each node acknowledges every 50th write and drops it.
  set: [stack.objectstore.broken=drops_acknowledged_writes]
  checks: [no_stale_reads]
