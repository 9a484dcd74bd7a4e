services:
  a1: { image: "redis:7.2" }
  b1: { image: "redis:7.2" }
  s1: { image: "redis:7.2", command: redis-sentinel /data/s.conf, volumes: ["./a:/data"] }
  s2: { image: "redis:7.2", command: redis-sentinel /data/s.conf, volumes: ["./b:/data"] }
