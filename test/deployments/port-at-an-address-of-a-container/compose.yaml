networks: { data: { ipam: { config: [{ subnet: 10.7.0.0/24 }] } } }
services:
  r1:
    image: redis:7.2
    ports: ["10.7.0.2:6379:6379"]
    networks: { data: { ipv4_address: 10.7.0.2 } }
  r2: { image: "redis:7.2", command: redis-server --replicaof 10.7.0.2 6379, networks: [data] }
  s1:
    image: redis:7.2
    command: sh -c "echo 'sentinel monitor m 10.7.0.2 6379 1' > s.conf; redis-sentinel s.conf"
    networks: [data]
