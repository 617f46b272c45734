# yaml-language-server: $schema=../../harness/schemas/scenario.json
name: objectstore-all-lose-power
about: When all object store nodes lose power at once, no acknowledged object is lost or torn, and service resumes within 28 s.
stack: {objectstore: 4, vault: 1}
load:
  # The rate is low because on chamber's disks the next object's fsync also makes the rename before it durable.
  - {workload: objectstore.put_get, rate: 8/s, keys: 300, reads: 20%, timeout: 3s}
faults:
  - {at: 10s, do: lose_power, target: objectstore.all, for: 3s}
duration: 45s
checks:
  - {no_lost_acks: objectstore.put_get}
  - {linearizable: objectstore.put_get}
  - {errors: objectstore.put_get, never: torn object}
  - {outage: objectstore.put_get, at_most: 28s}  # the fault, and the 25 s that a restart of all nodes may take
known_defects:
  - server: minio
    versions: <=RELEASE.2025-09-07T16-13-09Z
    checks: [no_lost_acks objectstore.put_get, linearizable objectstore.put_get]
    about: MinIO acknowledges a write after a rename that it does not sync, so a power loss on all nodes loses the last objects.
    upstream: minio/minio#18395
