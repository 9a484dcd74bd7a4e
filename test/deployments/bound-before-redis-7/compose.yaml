services:
  r1: { image: "redis:6.2", command: redis-server --bind 0.0.0.0 --protected-mode yes }
  r2: { image: "redis:6.2", command: redis-server --bind 0.0.0.0 --protected-mode yes --replicaof r1 6379 }
  s1: &sentinel
    image: "redis:6.2"
    command: sh -c "printf 'sentinel resolve-hostnames yes\nsentinel monitor mymaster r1 6379 2\nsentinel down-after-milliseconds mymaster 5000\n' > /s.conf; redis-sentinel /s.conf"
  s2: *sentinel
  s3: *sentinel
