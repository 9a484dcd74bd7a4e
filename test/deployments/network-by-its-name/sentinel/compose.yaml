services:
  s1: &sentinel
    image: redis:7.2
    network_mode: redis_default
    command: redis-sentinel /etc/redis/sentinel.conf
    volumes: [./conf/sentinel.conf:/etc/redis/sentinel.conf]
  s2: *sentinel
  s3: *sentinel
