services:
  r1: { image: "redis:7.2" }
  s1:
    image: redis:7.2
    command: sh -c "echo 'sentinel monitor m <address of r1> 6379 1' > /s.conf; redis-sentinel /s.conf"
