services:
  r1: { image: "redis:7.2" }
  r2: { image: "redis:7.2", depends_on: [r1], command: redis-server --replicaof r1 6379 }
  s1:
    image: redis:7.2
    depends_on: [r1, r2]
    command: sh -c "printf 'sentinel monitor m 192.168.48.2 6379 1\nsentinel known-replica m 192.168.48.3 6379\nsentinel announce-ip 192.168.48.4\n' > /s.conf; redis-sentinel /s.conf"
