services:
  r1: &server { build: ., command: /usr/bin/redis-server --bind 0.0.0.0 --protected-mode no }
  r2: { <<: *server, command: redis-server --bind 0.0.0.0 --protected-mode no --replicaof r1 6379 }
  # Redis 5 looks the name up when it starts, and never asks whether it may.
  s1: &sentinel { build: ., command: redis-sentinel /etc/sentinel.conf }
  s2: *sentinel
  s3: *sentinel
