# yaml-language-server: $schema=../../harness/schemas/scenario.json
name: objectstore-node-replaced
about: An object store node that has lost its drive heals it, and no acknowledged object is lost.
stack: {objectstore: 4, vault: 1}
load:
  - {workload: objectstore.put_get, rate: 20/s, keys: 100, timeout: 3s}
faults:
  - {at: 8s, do: replace, target: objectstore.one, for: 3s}
duration: 36s
checks:
  - {no_lost_acks: objectstore.put_get}
  - {outage: objectstore.put_get, at_most: 15s}  # a starting node tries unreachable drives again after 15 s
fails_when:
  about: Three of the four drives are lost at once, which is more than the parity covers.
  set: ['faults=[{at: 8s, do: wipe, target: [objectstore-1, objectstore-2, objectstore-3], for: 3s, rebuild_within: 20s}]']
  checks: [outage objectstore.put_get]
