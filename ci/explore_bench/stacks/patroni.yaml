stack: {postgres: {nodes: 2, patroni: 3.1.2}, dcs: 1, loadbalancer: 1}
load:
  - {workload: postgres.append, rate: 30/s, timeout: 2s}
