master: r1
replicas: [r2]
sentinels: [s1]
failsOver: false
says: looks for a master at 172.20.0.99:6379 in vain
