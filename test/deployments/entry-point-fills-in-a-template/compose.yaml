services:
  r1: { image: "redis:6.2" }
  r2: { image: "redis:6.2", command: redis-server --replicaof r1 6379 }
  r3: { image: "redis:6.2", command: redis-server --replicaof r1 6379 }
  s1: &sentinel { build: sentinel, environment: { SENTINEL_QUORUM: "2", SENTINEL_DOWN_AFTER: "4000" } }
  s2: *sentinel
  s3: *sentinel
