services:
  master: { image: "shop/server:5" }
  slave: { image: "shop/server:5", command: --replicaof master 6379 }
  s1: &sentinel { image: "shop/sentinel:5" }
  s2: *sentinel
  s3: *sentinel
