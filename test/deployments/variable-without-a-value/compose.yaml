services:
  r1: { image: "redis:7.2" }
  s1:
    image: "redis:7.2"
    environment: [MASTER_HOST]
    command: sh -c "echo sentinel monitor mymaster $$MASTER_HOST 6379 1 > /s.conf; redis-sentinel /s.conf"
