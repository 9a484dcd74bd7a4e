services:
  r2: &replica { image: "redis:7.2", command: redis-server --replicaof r1 6379 }
  r3: *replica
