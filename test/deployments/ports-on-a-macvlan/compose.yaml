# Each container has an address of the local network: Docker publishes nothing there, so nothing clashes.
x-sentinel: &sentinel
  image: redis:7.2
  ports: ["26379:26379"]
  networks: [lan]
  command: sh -c "echo 'sentinel monitor m 10.4.0.11 6379 2' > /s.conf && redis-sentinel /s.conf"
services:
  r1: { image: "redis:7.2", ports: ["6379:6379"], networks: { lan: { ipv4_address: 10.4.0.11 } } }
  r2:
    image: redis:7.2
    ports: ["6379:6379"]
    networks: { lan: { ipv4_address: 10.4.0.12 } }
    command: redis-server --replicaof 10.4.0.11 6379
  s1: *sentinel
  s2: *sentinel
  s3: *sentinel
networks:
  lan: { driver: macvlan, driver_opts: { parent: eth0 }, ipam: { config: [{ subnet: 10.4.0.0/24 }] } }
