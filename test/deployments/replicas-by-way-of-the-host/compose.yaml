services:
  r1: { image: "redis:7.2", ports: ["6379:6379"], networks: [data] }
  r2:
    {
      image: "redis:7.2",
      ports: ["6380:6380"],
      networks: [data],
      command: redis-server --port 6380 --replicaof 192.168.7.10 6379,
    }
  s1: &sentinel
    image: "redis:7.2"
    command: sh -c "printf 'sentinel monitor m 192.168.7.10 6379 2\nsentinel down-after-milliseconds m 5000\n' > /s.conf; redis-sentinel /s.conf"
  s2: *sentinel
  s3: *sentinel
networks: { data }
