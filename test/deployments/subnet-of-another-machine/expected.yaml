master: r1
replicas: [r2]
sentinels: [s1, s2, s3]
says: But the addresses are right only where Docker gives the network default the subnet 172.21.0.0/16
