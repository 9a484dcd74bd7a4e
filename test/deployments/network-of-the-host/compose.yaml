services:
  r1: { image: "redis:7.2", network_mode: host, command: redis-server --port 7001 }
  r2: { image: "redis:7.2", network_mode: host, command: redis-server --port 7002 --replicaof 127.0.0.1 7001 }
  s1: { image: "redis:7.2", network_mode: host, command: redis-sentinel /s/1.conf, volumes: ["./s:/s"] }
  s2: { image: "redis:7.2", network_mode: host, command: redis-sentinel /s/2.conf, volumes: ["./s:/s"] }
  s3: { image: "redis:7.2", network_mode: host, command: redis-sentinel /s/3.conf, volumes: ["./s:/s"] }
