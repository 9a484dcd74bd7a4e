services:
  r1: { image: "redis:8", command: redis-server /etc/redis/redis.conf, volumes: ["./r1:/etc/redis"] }
  r2: { image: "redis:8", command: redis-server /etc/redis/redis.conf, volumes: ["./r2:/etc/redis"] }
  r3: { image: "redis:8", command: redis-server /etc/redis/redis.conf, volumes: ["./r2:/etc/redis"] }
  s1: { image: "redis:8", command: redis-sentinel /etc/redis/sentinel.conf, volumes: ["./s1:/etc/redis"] }
  s2: { image: "redis:8", command: redis-sentinel /etc/redis/sentinel.conf, volumes: ["./s2:/etc/redis"] }
  s3: { image: "redis:8", command: redis-sentinel /etc/redis/sentinel.conf, volumes: ["./s3:/etc/redis"] }
