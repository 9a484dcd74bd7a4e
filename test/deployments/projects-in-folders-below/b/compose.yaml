services:
  r1: { image: "redis:7.2" }
  s1:
    image: redis:7.2
    command: sh -c "printf 'sentinel resolve-hostnames yes\nsentinel monitor m r1 6379 1\n' > s.conf; redis-sentinel s.conf"
