services:
  main:
    image: redis:7.2
  copy:
    image: redis:7.2
    command: redis-server --replicaof main 6379
  watch:
    image: redis:7.2
    ports: ["26379:26379"]
    command: redis-sentinel /etc/sentinel/sentinel.conf
    volumes: ["./conf:/etc/sentinel"]
