master: r1
replicas: [r2]
sentinels: [s1]
failsOver: false
says: look for it at 172.0.0.1:6379
