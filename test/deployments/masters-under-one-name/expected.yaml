master: a1
replicas: []
sentinels: [s1, s2]
failsOver: false
says: "Run one on another machine with replicaof a1."
