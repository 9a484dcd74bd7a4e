master: r1
replicas: [r2]
sentinels: [s1, s2, s3]
failsOver: false
says: "No failover is possible when r1 crashes: s1, s2 and s3 are not reachable at their announced addresses"
