services:
  app: { image: "redis-sentinel:0.0.1-SNAPSHOT", ports: ["8080:8080"] }
  r1: { image: "redis:7.2" }
  r2: { image: "redis:7.2", command: redis-server --replicaof r1 6379 }
  s1: &sentinel
    image: "redis:7.2"
    depends_on: [r1, r2]
    command: sh -c "printf 'sentinel resolve-hostnames yes\nsentinel monitor m r1 6379 2\nsentinel down-after-milliseconds m 5000\n' > /s.conf; redis-sentinel /s.conf"
  s2: *sentinel
  s3: *sentinel
