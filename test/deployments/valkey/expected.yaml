master: r1
replicas: [r2, r3]
sentinels: [s1, s2, s3]
