master: r1
replicas: [r2]
sentinels: [s1]
failsOver: false
