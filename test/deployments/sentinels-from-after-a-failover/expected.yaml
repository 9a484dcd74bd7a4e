master: r1
replicas: [r2]
sentinels: [s1, s2, s3]
says: "But the files of the Sentinels are from after a failover: they name r2 as the master, which starts as a replica of r1. So nobody finds a master in the first 25 s, until they have replaced it"
