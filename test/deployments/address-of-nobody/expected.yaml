master: r1
replicas: [r2]
sentinels: [s1]
failsOver: false
says: "172.0.0.1 is not a Redis node of this deployment"
