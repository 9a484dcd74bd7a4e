services:
  shop-a: { image: "redis:7.2" }
  shop-b: { image: "redis:7.2" }
  a2: { image: "redis:7.2", command: redis-server --replicaof shopa 6379 }
  b2: { image: "redis:7.2", command: redis-server --replicaof shopb 6379 }
  s1: &sentinel
    image: redis:7.2
    command: >
      sh -c "printf 'sentinel resolve-hostnames yes\nsentinel monitor a shop-a 6379 2\nsentinel monitor b shop-b 6379 2\n' > /s.conf;
      redis-sentinel /s.conf"
  s2: *sentinel
  s3: *sentinel
