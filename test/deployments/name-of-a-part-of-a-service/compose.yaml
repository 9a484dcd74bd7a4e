services:
  redis-master: { image: "redis:7.2", ports: ["6379:6379"] }
  redis-replica: { image: "redis:7.2", command: redis-server --replicaof redis-master 6379 }
  s1:
    image: redis:7.2
    command: sh -c "printf 'sentinel resolve-hostnames yes\nsentinel monitor m redis 6379 1\n' > s.conf; redis-sentinel s.conf"
