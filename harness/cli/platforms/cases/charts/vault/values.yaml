server:
  ha: {enabled: false, replicas: 3, raft: {enabled: false}}
  secret: ""
probe: {}
