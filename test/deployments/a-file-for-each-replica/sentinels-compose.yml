services:
  watch:
    image: bitnami/redis-sentinel:7.2
    deploy: { replicas: 3 }
    environment: [REDIS_MASTER_HOST=main, REDIS_SENTINEL_DOWN_AFTER_MILLISECONDS=5000]
networks:
  default: { name: shop, external: true }
