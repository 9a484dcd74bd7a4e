services:
  r1: { image: "redis:7.2", ports: ["6379-6379"] }
  r2: { image: "redis:7.2", command: redis-server --replicaof r1 6379, ports: ["6380-6379"] }
  s1:
    image: redis:7.2
    command: sh -c "printf 'sentinel resolve-hostnames yes\nsentinel monitor m r1 6379 1\n' > s.conf; redis-sentinel s.conf"
