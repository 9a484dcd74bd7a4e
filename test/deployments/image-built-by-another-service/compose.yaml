services:
  r1: { image: "redis:7.2" }
  r2: { image: "redis:7.2", command: redis-server --replicaof r1 6379 }
  s1: { build: ., image: my-sentinel }
  s2: { image: my-sentinel }
  s3: { image: "my-sentinel:latest" }
  # What cannot be built is no business of Redis'.
  app: { build: { context: ., dockerfile: app.dockerfile }, image: sentinel-demo }
