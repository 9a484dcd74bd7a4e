services:
  r1: { image: "redis:7.2", command: cache-server --port 6379 }
  r2: { image: "redis:7.2", command: cache-server --replicaof r1 6379 }
  s1: { image: "redis:7.2", command: redis-sentinal /s.conf }
