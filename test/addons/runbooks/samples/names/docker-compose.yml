# The Sentinels may not look up names, and exit at their start.
services:
  cache:
    image: redis:7.0
  cache-copy:
    image: redis:7.0
    command: redis-server --replicaof cache 6379
  watch:
    image: redis:7.0
    command: sh -c "cp /etc/watch.conf /data/ && exec redis-sentinel /data/watch.conf"
    volumes: ["./watch.conf:/etc/watch.conf:ro"]
    deploy: { replicas: 3 }
