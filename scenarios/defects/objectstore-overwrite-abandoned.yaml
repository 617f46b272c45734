# yaml-language-server: $schema=../../harness/schemas/scenario.json
name: objectstore-overwrite-abandoned
about: While one of four object store nodes is paused and clients time out, no acknowledged object is lost, and service resumes within 20 s.
stack: {objectstore: 4, vault: 1}
load:
  - {workload: objectstore.put_get, rate: 60/s, keys: 150, reads: 20%, timeout: 2s, clients: 400}
faults:
  - {at: 4s, do: pause, target: objectstore.minority, for: 8s}
duration: 30s
checks:
  - {no_lost_acks: objectstore.put_get}
  - {linearizable: objectstore.put_get}
  - {outage: objectstore.put_get, at_most: 20s}
known_defects:
  - server: minio
    versions: ==RELEASE.2025-09-07T16-13-09Z
    checks: [no_lost_acks objectstore.put_get, linearizable objectstore.put_get]
    about: When a client abandons an overwrite, MinIO's rollback can delete the previous, acknowledged object as well.
