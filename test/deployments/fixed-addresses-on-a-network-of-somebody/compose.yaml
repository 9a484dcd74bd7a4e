services:
  r1: { image: "redis:7.2", networks: { default: { ipv4_address: 172.21.0.5 } } }
  r2:
    image: "redis:7.2"
    command: redis-server --replicaof 172.21.0.5 6379
    networks: { default: { ipv4_address: 172.21.0.6 } }
  s1: &sentinel
    image: "redis:7.2"
    command: sh -c "printf 'sentinel monitor m 172.21.0.5 6379 2\nsentinel down-after-milliseconds m 5000\n' > /s.conf; redis-sentinel /s.conf"
  s2: *sentinel
  s3: *sentinel
networks:
  default: { name: made-before, external: true }
