networks: { data: { ipam: { config: [{ subnet: 172.20.0.0/24 }] } } }
services:
  r1: { image: "redis:7.2", ports: ["6379:6379"], networks: { data: { ipv4_address: 172.20.0.9 } } }
  r2:
    image: redis:7.2
    command: redis-server --replicaof 172.20.0.99 6379
    networks: { data: { ipv4_address: 172.20.0.10 } }
  s1:
    image: redis:7.2
    command: sh -c "echo 'sentinel monitor m 172.20.0.9 6379 1' > s.conf; redis-sentinel s.conf"
    networks: [data]
