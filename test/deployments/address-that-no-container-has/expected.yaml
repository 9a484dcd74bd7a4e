master: r1
replicas: [r2]
sentinels: [s1]
failsOver: false
says: "172.20.0.99 is not a Redis node of this deployment, so r2 never syncs"
