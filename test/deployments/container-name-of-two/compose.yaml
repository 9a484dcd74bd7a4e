services:
  r1: { image: "redis:7.2", container_name: cache }
  r2: { image: "redis:7.2", container_name: cache, command: redis-server --replicaof r1 6379 }
  s1:
    image: redis:7.2
    command: sh -c "printf 'sentinel resolve-hostnames yes\nsentinel monitor m r1 6379 1\n' > s.conf; redis-sentinel s.conf"
