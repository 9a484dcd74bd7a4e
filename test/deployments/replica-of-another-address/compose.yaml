services:
  r1: { image: "redis:7.2", ports: ["6379:6379"] }
  r2: { image: "redis:7.2", ports: ["6380:6379"], command: redis-server --replicaof 192.168.7.20 6379 }
  s1: &sentinel
    image: "redis:7.2"
    command: sh -c "printf 'sentinel monitor mymaster 192.168.7.10 6379 1\n' > /s.conf; redis-sentinel /s.conf"
  s2: *sentinel
