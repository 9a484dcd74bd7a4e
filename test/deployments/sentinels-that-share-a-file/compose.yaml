services:
  main:
    image: redis:7.0.15
  copy:
    image: redis:7.0.15
    command: redis-server --replicaof main 6379
  watch-1: &watch
    image: redis:7.0.15
    command: redis-sentinel /watch/sentinel.conf
    user: root
    volumes: ["./watch:/watch"]
    depends_on: [main, copy]
  watch-2: *watch
  watch-3: *watch
