services:
  r1: { image: "redis:7.2" }
  s1:
    image: redis:7.2
    command: sh -c "echo 'sentinel monitor m 10.0.0.XXX 6379 1' > /s.conf; redis-sentinel /s.conf"
