services:
  s1: &sentinel
    image: redis:7.2
    command: sh -c "echo 'sentinel monitor m r1 6379 2' > /s.conf; redis-sentinel /s.conf"
  s2: *sentinel
  s3: *sentinel
networks:
  default: { name: redis_default, external: true }
