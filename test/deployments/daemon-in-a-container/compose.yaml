services:
  r1:
    image: redis:7.2
    command: redis-server /etc/redis.conf
    volumes: ["./redis.conf:/etc/redis.conf"]
