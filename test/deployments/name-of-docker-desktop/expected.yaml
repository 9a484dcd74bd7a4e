master: r1
replicas: [r2]
sentinels: [s1]
failsOver: true
says: on Linux s1 does not start
