services:
  r1:
    image: redis:7.2
    ports: ["6379:6379"]
    command: redis-server --replica-announce-ip 192.168.9.4
  r2:
    image: redis:7.2
    ports: ["6380:6379"]
    command: redis-server --replicaof 192.168.9.4 6379 --replica-announce-ip 192.168.9.4 --replica-announce-port 6380
