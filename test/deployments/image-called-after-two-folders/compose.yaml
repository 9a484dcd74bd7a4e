services:
  main: { image: "redis:7.2" }
  copy: { image: "redis:7.2", command: redis-server --replicaof main 6379 }
  watch: { image: "registry.example/shop/redis-sentinel:3" }
