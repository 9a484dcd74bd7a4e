services:
  r1: { image: "redis:7.2" }
  r2: { image: "redis:7.2", depends_on: [r1], command: redis-server --replicaof 172.21.0.2 6379 }
  s1: &sentinel
    image: "redis:7.2"
    depends_on: [r1, r2]
    command: sh -c "printf 'sentinel monitor mymaster 172.21.0.2 6379 2\nsentinel down-after-milliseconds mymaster 5000\n' > /s.conf; redis-sentinel /s.conf"
  s2: *sentinel
  s3: *sentinel
