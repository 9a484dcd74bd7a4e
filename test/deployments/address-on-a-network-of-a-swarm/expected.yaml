master: r1
replicas: [r2]
sentinels: [s1]
told: 10.0.1.67 is not a Redis node of this deployment
failsOver: false
