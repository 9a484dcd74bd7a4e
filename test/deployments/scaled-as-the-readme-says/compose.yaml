services:
  main:
    image: redis:7.2
  copy:
    image: redis:7.2
    command: redis-server --replicaof main 6379
  watch:
    build: watch
    depends_on: [main, copy]
