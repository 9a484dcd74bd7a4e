services:
  r1:
    image: redis:7.2
    volumes: ["logs:/var/log/redis"]
    command: redis-server --logfile /var/log/redis/redis.log
  r2: { image: "redis:7.2", command: redis-server --replicaof r1 6379 }
  s1:
    image: redis:7.2
    command: sh -c "printf 'sentinel resolve-hostnames yes\nsentinel monitor cache r1 6379 1\n' > /s.conf; redis-sentinel /s.conf"
volumes: { logs: {} }
