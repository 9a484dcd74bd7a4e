master: r1
replicas: [r2]
sentinels: [s1]
says: But the addresses are right only where Docker gives the network default the subnet 192.168.48.0/20
