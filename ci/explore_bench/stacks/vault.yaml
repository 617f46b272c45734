stack: {vault: {nodes: 3, version: 1.21.4}}
load:
  - {workload: vault.register, rate: 30/s, timeout: 2s}
