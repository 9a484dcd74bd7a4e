# The servers keep their roles, but each start overwrites the config of a Sentinel.
x-server: &server
  image: redis:7.0.15
  restart: always
  command:
    - sh
    - -c
    - |
      [ -f node.conf ] || printf 'appendonly yes\nmin-replicas-to-write 1\n%s\n' "$$ROLE" > node.conf
      exec redis-server /data/node.conf
  environment: { ROLE: replicaof 172.30.0.11 6379 }

x-sentinel: &sentinel
  image: redis:7.0.15
  restart: always
  command:
    - sh
    - -c
    - |
      printf 'sentinel %s\n' 'monitor main 172.30.0.11 6379 2' 'down-after-milliseconds main 5000' 'failover-timeout main 10000' > node.conf
      exec redis-sentinel /data/node.conf

services:
  r1:
    <<: *server
    environment: { ROLE: "" }
    volumes: ["r1:/data"]
    networks: { default: { ipv4_address: 172.30.0.11 } }
  r2:
    <<: *server
    volumes: ["r2:/data"]
    networks: { default: { ipv4_address: 172.30.0.12 } }
  r3:
    <<: *server
    volumes: ["r3:/data"]
    networks: { default: { ipv4_address: 172.30.0.13 } }
  s1:
    <<: *sentinel
    volumes: ["s1:/data"]
    networks: { default: { ipv4_address: 172.30.0.21 } }
  s2:
    <<: *sentinel
    volumes: ["s2:/data"]
    networks: { default: { ipv4_address: 172.30.0.22 } }
  s3:
    <<: *sentinel
    volumes: ["s3:/data"]
    networks: { default: { ipv4_address: 172.30.0.23 } }

volumes: { r1: {}, r2: {}, r3: {}, s1: {}, s2: {}, s3: {} }

networks:
  default:
    ipam: { config: [{ subnet: 172.30.0.0/24, ip_range: 172.30.0.128/25 }] }
