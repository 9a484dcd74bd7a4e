# They wait for the network of the servers, which have the first addresses then.
folder: redis
master: r1
replicas: [r2]
sentinels: [s1, s2, s3]
told: 172.18.0.2 is r1
