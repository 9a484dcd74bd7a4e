services:
  first: { image: "eqalpha/keydb:x86_64_v6.3.4", command: keydb-server /etc/keydb/keydb.conf --bind 0.0.0.0 }
  second: { image: eqalpha/keydb, command: keydb-server --replicaof first 6379 }
  watcher: { image: "bitnami/redis-sentinel:7.4", environment: { REDIS_MASTER_HOST: first } }
