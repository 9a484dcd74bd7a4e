master: r1
replicas: []
sentinels: [s1, s2]
failsOver: false
says: "192.168.7.20 is not a Redis node of this deployment"
told: 192.168.7.20 is not a Redis node of this deployment (the Docker host is assumed to be 192.168.7.10)
