services:
  r1: { image: "redis:7.2", networks: { inner: { ipv4_address: 10.20.30.2 } } }
  r2: { image: "redis:7.2", networks: [inner], command: redis-server --replicaof 10.20.30.2 6379 }
  s1:
    image: redis:7.2
    networks: [inner]
    command: sh -c "echo 'sentinel monitor m 10.20.30.2 6379 1' > s.conf; redis-sentinel s.conf"
networks:
  inner: { ipam: { config: [{ subnet: 10.20.30.0/16 }] } }
