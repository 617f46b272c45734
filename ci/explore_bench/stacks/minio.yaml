stack: {objectstore: 4, vault: 1}
load:
  - {workload: objectstore.put_get, rate: 30/s, keys: 100, timeout: 2s}
