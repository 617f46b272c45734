# yaml-language-server: $schema=../../harness/schemas/scenario.json
name: objectstore-reads-without-quorum
about: While two of four object store nodes are down or rejoining, 90 % of reads are served, and none gets NoSuchKey for an acknowledged object.
stack: {objectstore: 4, vault: 1}
load:
  - {workload: objectstore.put_get, rate: 60/s, keys: 20, size: 256KiB, timeout: 3s, clients: 256}
faults:
  - {at: 4s, do: kill, target: objectstore-2, for: 10s}
  - {at: 4s, do: kill, target: objectstore-3, for: 10s}
duration: 36s
checks:
  - {no_lost_acks: objectstore.put_get}
  - {availability: objectstore.put_get, at_least: 90%, what: reads, when: fault}
  - {errors: objectstore.put_get, never: denied object}
  - {recovery: objectstore.put_get, slower_than: 1s, share: 80%, at_most: 20s}  # as in failover/objectstore-quorum-lost
known_defects:
  - server: minio
    versions: ">=RELEASE.2025-01-20T14-49-07Z, <=RELEASE.2025-09-07T16-13-09Z"
    checks: [availability objectstore.put_get, errors objectstore.put_get]
    about: An object that is being overwritten when the nodes stop can be unreadable until they return, and a restarted node can return NoSuchKey for 15 s.
