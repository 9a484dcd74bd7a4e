services:
  master: { image: "acme/cache:2" }
  slave: { image: "acme/cache:2", command: redis-server --replicaof master 6379 }
  s1: &sentinel { image: "registry.acme.test:5000/sentinel" }
  s2: *sentinel
  s3: *sentinel
