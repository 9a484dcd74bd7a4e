services:
  copy-1:
    image: redis:7.2
    command: redis-server --replicaof main 6379
networks:
  default: { name: shop, external: true }
