architecture: replication
auth:
  password: q9mTr2
sentinel:
  enabled: true
  masterSet: carts
replica:
  replicaCount: 3
