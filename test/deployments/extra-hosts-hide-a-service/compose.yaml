x-sentinel: &sentinel
  image: "redis:7.2"
  extra_hosts: ["r1:host-gateway"]
  volumes: ["./s:/s"]
services:
  r1: { image: "redis:7.2" }
  r2: { image: "redis:7.2", command: redis-server --replicaof r1 6379 }
  s1: { <<: *sentinel, command: redis-sentinel /s/1.conf }
  s2: { <<: *sentinel, command: redis-sentinel /s/2.conf }
