services:
  r1: { image: "redis:7.2" }
  r2: { image: "redis:7.2", command: redis-server --replicaof r1 6379 }
  s1:
    image: redis:7.2
    ports: ["26381:26379"]
    command: &start sh -c "printf \"sentinel resolve-hostnames yes\nsentinel monitor m r1 6379 2\nsentinel down-after-milliseconds m 5000\nsentinel announce-ip $$ME\nsentinel announce-port $$PORT\n\" > s.conf; redis-sentinel s.conf"
    environment: { ME: s1, PORT: 26381 }
  s2: { image: "redis:7.2", ports: ["26382:26379"], command: *start, environment: { ME: s2, PORT: 26382 } }
  s3: { image: "redis:7.2", ports: ["26383:26379"], command: *start, environment: { ME: s3, PORT: 26383 } }
