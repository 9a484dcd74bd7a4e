services:
  r1:
    image: "redis:6.2"
    command: redis-server --bind 10.7.0.10 -192.168.1.10
    networks: { default: { ipv4_address: 10.7.0.10 } }
  r2: { image: "redis:6.0", command: redis-server --bind 0.0.0.0 192.168.1.10 --replicaof r1 6379 }
  s1: &sentinel
    image: "redis:7.2"
    command: sh -c "printf 'sentinel resolve-hostnames yes\nsentinel monitor mymaster r1 6379 2\nsentinel down-after-milliseconds mymaster 5000\n' > /s.conf; redis-sentinel /s.conf"
  s2: *sentinel
  s3: *sentinel
networks:
  default: { ipam: { config: [subnet: 10.7.0.0/24] } }
