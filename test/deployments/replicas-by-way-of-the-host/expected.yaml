master: r1
replicas: [r2]
sentinels: [s1, s2, s3]
says: When r1 dies, r2 takes over
