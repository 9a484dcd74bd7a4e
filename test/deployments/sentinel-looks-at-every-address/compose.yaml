services:
  r1: { image: "redis:7.2" }
  r2: { image: "redis:7.2", command: redis-server --bind 0.0.0.0 --replicaof r1 6379 }
  s1:
    image: redis:7.2
    command: sh -c "printf 'sentinel monitor cache 0.0.0.0 6379 1\n' > /s.conf; redis-sentinel /s.conf"
