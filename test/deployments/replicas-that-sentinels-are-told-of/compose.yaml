services:
  r1: { image: "redis:5" }
  r2: { image: "redis:5" }
  s1: &sentinel
    image: "redis:5"
    command: sh -c "printf 'sentinel monitor mymaster r1 6379 2\nsentinel down-after-milliseconds mymaster 5000\nsentinel known-replica mymaster r2 6379\n' > /s.conf; redis-sentinel /s.conf"
  s2: *sentinel
  s3: *sentinel
