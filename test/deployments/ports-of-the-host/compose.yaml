services:
  r1:
    image: redis:7.2
    ports: ["7001:6379"]
    command: redis-server --replica-announce-ip 192.168.7.20 --replica-announce-port 7001
  r2:
    image: redis:7.2
    ports: [{ target: 6379, published: "7002" }]
    command: redis-server --replicaof 192.168.7.20 7001 --replica-announce-ip 192.168.7.20 --replica-announce-port 7002
  s1:
    image: redis:7.2
    ports: ["27001:26379"]
    command: redis-sentinel /s/1.conf
    volumes: ["./s:/s"]
  s2:
    image: redis:7.2
    ports: ["27002:26379"]
    command: redis-sentinel /s/2.conf
    volumes: ["./s:/s"]
  s3:
    image: redis:7.2
    ports: ["27003:26379"]
    command: redis-sentinel /s/3.conf
    volumes: ["./s:/s"]
