# yaml-language-server: $schema=../../harness/schemas/scenario.json
name: objectstore-writes-with-full-drive
about: While one drive of four is full, at least 99 % of reads and of writes succeed, and no acknowledged object is lost.
stack: {objectstore: 4, vault: 1}
load:
  - {workload: objectstore.put_get, rate: 40/s, keys: 20, timeout: 3s, clients: 120}
faults:
  - {at: 4s, do: fill_disk, target: objectstore.minority, for: 10s}
duration: 24s
checks:
  - {no_lost_acks: objectstore.put_get}
  - {availability: objectstore.put_get, what: reads, when: fault, at_least: 99%}
  - {availability: objectstore.put_get, what: writes, when: fault, at_least: 99%}
known_defects:
  - server: minio
    versions: ">RELEASE.2025-01-20T14-49-07Z"
    checks: [availability objectstore.put_get]
    about: By design, MinIO refuses every write while one drive is full, although the other three are a write quorum.
    upstream: minio/minio#21115
