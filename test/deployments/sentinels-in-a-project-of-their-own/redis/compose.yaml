services:
  r1:
    {
      image: "redis:7.2",
      network_mode: host,
      command: redis-server /r.conf --port 7001,
      volumes: ["./r.conf:/r.conf"],
    }
  r2:
    {
      image: "redis:7.2",
      network_mode: host,
      command: redis-server /r.conf --port 7002 --replicaof 192.168.7.7 7001,
      volumes: ["./r.conf:/r.conf"],
    }
