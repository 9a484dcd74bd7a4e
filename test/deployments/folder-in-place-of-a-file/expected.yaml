error: Docker makes an empty folder in its place
master: r1
replicas: []
sentinels: []
