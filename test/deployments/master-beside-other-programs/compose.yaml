# All start side by side, and another network was there before: any of them may have the first address.
services:
  db: { image: "postgres:17" }
  r1: { image: "redis:7.2", ports: ["6379:6379"] }
  r2: { image: "redis:7.2", command: redis-server --replicaof r1 6379 }
  s1: &sentinel
    image: redis:7.2
    command: sh -c "cp /sentinel.conf /data/ && exec redis-sentinel /data/sentinel.conf"
    volumes: [./sentinel.conf:/sentinel.conf:ro]
  s2: *sentinel
  s3: *sentinel
