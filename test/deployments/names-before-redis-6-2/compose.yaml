version: "3"
services:
  r1: { image: "redis:5-alpine" }
  r2: { image: "redis:5-alpine", command: redis-server --slaveof r1 6379 }
  r3: { image: "redis:5-alpine", command: redis-server --slaveof r1 6379 }
  s1: &sentinel
    image: redis:5-alpine
    command: sh -c "cp /sentinel.conf /data/ && exec redis-sentinel /data/sentinel.conf"
    volumes: [./sentinel.conf:/sentinel.conf:ro]
  s2: *sentinel
  s3: *sentinel
