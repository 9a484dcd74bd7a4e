services:
  r1: { image: "redis:7.2" }
  r2: { image: "redis:7.2" }
  r3:
    {
      image: "redis:7.2",
      command: sh -c "redis-server --port 7000 & sleep 1; redis-cli -p 7000 replicaof r1 6379; wait",
    }
  job:
    {
      image: "redis:7.2",
      depends_on: [r1, r2],
      command: sh -c "redis-cli -h r2 REPLICAOF r1 6379; echo done",
    }
  s1: &sentinel
    image: "redis:7.2"
    command: sh -c "printf 'sentinel resolve-hostnames yes\nsentinel monitor mymaster r1 6379 2\nsentinel down-after-milliseconds mymaster 5000\n' > /s.conf; redis-sentinel /s.conf"
  s2: *sentinel
  s3: *sentinel
