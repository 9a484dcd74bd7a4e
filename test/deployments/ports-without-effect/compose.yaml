# On the network of the host Docker publishes nothing, so the three lines of ports do not clash.
x-redis: &redis { image: "redis:7.2", network_mode: host, ports: ["6379:6379"] }
services:
  one: *redis
  two: { <<: *redis, command: redis-server --port 6380 --replicaof 127.0.0.1 6379 }
  watch:
    <<: *redis
    command: sh -c "echo 'sentinel monitor pair 127.0.0.1 6379 1' > /w.conf && redis-sentinel /w.conf"
