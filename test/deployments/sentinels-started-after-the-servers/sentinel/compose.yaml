services:
  s1: &sentinel
    image: redis:7.2
    command: sh -c "printf 'sentinel monitor m 172.18.0.2 6379 2\nsentinel known-replica m 172.18.0.3 6379\n' > /s.conf && redis-sentinel /s.conf"
  s2: *sentinel
  s3: *sentinel
networks:
  default: { name: redis_default, external: true }
