services:
  r1: { image: "redis:7.2", ports: ["6379:6379"], networks: [host] }
  r2:
    { image: "redis:7.2", ports: ["6380:6379"], networks: [host], command: redis-server --replicaof r1 6379 }
  s1: &sentinel
    image: "redis:7.2"
    networks: [host]
    command: sh -c "printf 'sentinel resolve-hostnames yes\nsentinel monitor mymaster r1 6379 2\nsentinel down-after-milliseconds mymaster 5000\n' > /s.conf; redis-sentinel /s.conf"
  s2: *sentinel
  s3: *sentinel
networks:
  host:
