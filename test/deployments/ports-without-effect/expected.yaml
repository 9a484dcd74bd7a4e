master: one
replicas: [two]
sentinels: [watch]
quorum: 1
