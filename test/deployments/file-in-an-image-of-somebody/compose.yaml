services:
  first: { image: somebody/redis, command: redis-server /settings/first.conf }
  second: { image: "redis:7.2", command: redis-server --replicaof first 6379 }
  watcher: { image: bitnami/redis-sentinel:7.2, environment: { REDIS_MASTER_HOST: first } }
