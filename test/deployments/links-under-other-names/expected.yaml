master: first
replicas: [second]
sentinels: [s1, s2, s3]
