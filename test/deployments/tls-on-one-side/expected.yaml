master: r1
replicas: [r2]
sentinels: [s1, s2, s3]
failsOver: false
