services:
  r1: { image: "redis:7.2", ports: ["6379:6379"], networks: { default: { ipv4_address: 10.9.0.5 } } }
  r2: { image: "redis:7.2", command: redis-server --replicaof r1 6379 }
  s1: &sentinel
    image: "redis:7.2"
    command: sh -c "printf 'sentinel monitor m 10.9.0.5 6379 2\nsentinel down-after-milliseconds m 5000\nsentinel known-replica m 10.9.0.1 6379\n' > /s.conf; redis-sentinel /s.conf"
  s2: *sentinel
  s3: *sentinel
networks:
  default: { ipam: { config: [{ subnet: 10.9.0.0/24 }] } }
