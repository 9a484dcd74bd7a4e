# The master or the page of the shop gets 172.18.0.3: whoever wrote this saw the master there.
services:
  r1: { image: "redis:7.2", ports: ["6379:6379"] }
  r2: { image: "redis:7.2", command: redis-server --replicaof r1 6379, depends_on: [r1] }
  s1: &sentinel
    image: "redis:7.2"
    depends_on: [r1]
    command: sh -c "printf 'sentinel monitor mymaster 172.18.0.3 6379 2\nsentinel down-after-milliseconds mymaster 5000\n' > /s.conf; redis-sentinel /s.conf"
  s2: *sentinel
  s3: *sentinel
  page: { image: "nginx:1" }
