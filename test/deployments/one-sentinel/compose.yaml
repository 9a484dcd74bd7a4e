services:
  r1: { image: redis }
  r2: { image: redis, command: redis-server --replicaof r1 6379 }
  s1:
    image: redis
    command: sh -c "cp /sentinel.conf /data/ && exec redis-sentinel /data/sentinel.conf"
    volumes: [./sentinel.conf:/sentinel.conf]
  web: { image: "prom/prometheus", command: --config.file=/etc/redis.conf }
