stack: {vault: {nodes: 3, engine: openbao, version: 2.7.2}}
load:
  - {workload: vault.register, rate: 30/s, timeout: 2s}
