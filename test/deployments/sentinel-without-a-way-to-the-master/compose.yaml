services:
  r1: { image: "redis:7.2", networks: [data] }
  r2: { image: "redis:7.2", command: redis-server --replicaof r1 6379, networks: [data] }
  s1: &sentinel
    image: "redis:7.2"
    networks: [data]
    command: sh -c "printf 'sentinel resolve-hostnames yes\nsentinel monitor mymaster r1 6379 2\nsentinel down-after-milliseconds mymaster 5000\n' > /s.conf; redis-sentinel /s.conf"
  s2: *sentinel
  # It is on the default network, and ends, as it cannot look its master up.
  s3: { <<: *sentinel, networks: [default] }
networks: { data }
