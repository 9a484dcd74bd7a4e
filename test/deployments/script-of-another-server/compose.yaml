services:
  r1: { image: "redis:7.2" }
  r2: { image: "redis:7.2", command: redis-server --replicaof r1 6379 }
  s1: &sentinel
    image: redis:7.2
    command: sh -c "printf 'sentinel resolve-hostnames yes\nsentinel monitor m r1 6379 2\n' > s.conf; redis-sentinel s.conf"
  s2: *sentinel
  s3: *sentinel
  # What it starts is in an image that nobody here knows.
  proxy: { build: proxy, depends_on: [r1, r2] }
