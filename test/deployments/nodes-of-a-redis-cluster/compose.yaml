services:
  r1: &node { image: "redis:7.2", command: redis-server --cluster-enabled yes }
  r2: *node
  s1: &sentinel
    image: "redis:7.2"
    command: sh -c "printf 'sentinel resolve-hostnames yes\nsentinel monitor mymaster r1 6379 2\n' > /s.conf; redis-sentinel /s.conf"
  s2: *sentinel
  s3: *sentinel
