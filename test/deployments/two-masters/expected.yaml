master: a1
replicas: [a2]
sentinels: [s1, s2, s3]
failsOver: true
