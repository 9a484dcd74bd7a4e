services:
  cache: { image: "redis:7.2" }
  copy: { image: "redis:7.2", command: redis-server --replicaof cache 6379 }
  watcher:
    image: bitnami/redis-sentinel:7.2
    environment: { REDIS_MASTER_HOST: cache, REDIS_SENTINEL_DOWN_AFTER_MILLISECONDS: 5000 }
    ports: ["26379-26381:26379"]
