master: r1
replicas: [r2]
sentinels: [s1]
failsOver: false
says: "Write sentinel monitor cache r1 6379 1, and above it: sentinel resolve-hostnames yes"
