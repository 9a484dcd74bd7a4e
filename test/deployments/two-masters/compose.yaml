services:
  b1: { image: "redis:7.2" }
  a1: { image: "redis:7.2" }
  a2: { image: "redis:7.2", command: redis-server --replicaof a1 6379 }
  b2: { image: "redis:7.2", command: redis-server --replicaof b1 6379 }
  cache: { image: "redis:7.2", command: redis-server --save "" }
  s1: &sentinel
    image: redis:7.2
    command: sh -c "cp /sentinel.conf /data/ && exec redis-sentinel /data/sentinel.conf"
    volumes: [./sentinel.conf:/sentinel.conf:ro]
  s2: *sentinel
  s3: *sentinel
