stack: {vault: {nodes: 3, version: 1.21.4}, postgres: 1}
load:
  - {workload: vault.register, rate: 30/s, timeout: 2s}
  - {workload: vault.database_credentials, rate: 5/s, timeout: 20s}
