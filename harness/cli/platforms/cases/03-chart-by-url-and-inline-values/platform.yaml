# exit: 0
# prints: 3 nodes
# prints: its storage is "raft"
# can run: vault-leader-killed
source:
  - helm: vault
    repo: https://charts.example.test
    values: {server: {ha: {enabled: true}}}
    set: [server.ha.raft.enabled=true]
charts: ../charts
offline: true
