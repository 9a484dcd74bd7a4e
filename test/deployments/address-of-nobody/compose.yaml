services:
  r1: { image: "redis:7.2", network_mode: host }
  r2: { image: "redis:7.2", network_mode: host, command: redis-server --port 6380 --replicaof 127.0.0.1 6379 }
  s1:
    { image: "redis:7.2", network_mode: host, command: redis-sentinel /s.conf, volumes: ["./s.conf:/s.conf"] }
