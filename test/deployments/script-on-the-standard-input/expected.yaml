master: r1
replicas: [r2]
sentinels: [s-1, s-2, s-3]
quorum: 2
downAfterMs: 4000
