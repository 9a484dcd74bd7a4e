master: r1
replicas: []
sentinels: [s1, s2]
failsOver: false
says: r2 looks for a master at 192.168.7.20:6379 in vain
told: 192.168.7.20 is not a Redis node of this deployment, as 192.168.7.10 is taken for this machine
