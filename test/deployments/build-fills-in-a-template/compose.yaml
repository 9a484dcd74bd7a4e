services:
  main: { image: "redis:7.2" }
  copy: { image: "redis:7.2", command: redis-server --replicaof main 6379 }
  watch:
    build: { context: ., args: { MASTER: "${MASTER}", QUORUM: "${QUORUM}" } }
    command: redis-sentinel /watch/sentinel.conf
  shop: { build: shop }
