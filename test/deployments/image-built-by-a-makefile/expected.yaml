master: master
replicas: [slave]
sentinels: [s1, s2, s3]
downAfterMs: 4000
says: When master dies, slave takes over after 5.3 s. image-built
