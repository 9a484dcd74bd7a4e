master: master
replicas: [slave]
sentinels: [s1, s2, s3]
downAfterMs: 4000
