master: a1
replicas: []
sentinels: [s1, s2]
failsOver: false
says: "Add two replicas."
