services:
  r1: { build: . }
  r2: { build: ., command: --replicaof r1 6379 }
  s1:
    build: .
    command: sh -c "printf 'sentinel resolve-hostnames yes\nsentinel monitor m r1 6379 1\n' > s.conf; redis-sentinel s.conf"
