services:
  r1: { image: "redis:8" }
  r2: { image: "redis:8", command: redis-server --replicaof r1 6379 }
  s1: &sentinel
    image: "redis:8"
    command: sh -c "printf 'sentinel resolve-hostnames yes\nsentinel monitor mymaster r1 6379 2\ndown-after-milliseconds mymaster 5000\n' > /s.conf; redis-sentinel /s.conf"
  s2: *sentinel
  s3: *sentinel
