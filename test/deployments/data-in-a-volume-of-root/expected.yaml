master: r1
replicas: [r2]
sentinels: [s1]
says: "Docker makes the volume at /srv/redis for root, and redis-server runs as another user: r1 can save no snapshot"
