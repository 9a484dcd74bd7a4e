services:
  r1: { image: "redis:7.2" }
  r2: { image: "redis:7.2", command: redis-server --replicaof r1 6379 }
  r3: { image: "redis:7.2", command: ["--replicaof", "r1 6379"] }
  s1: &sentinel
    image: redis:7.2
    command: sh -c "cp /sentinel.conf /data/ && exec redis-sentinel /data/sentinel.conf"
    volumes: [./sentinel.conf:/sentinel.conf:ro]
  s2: *sentinel
  s3: *sentinel
