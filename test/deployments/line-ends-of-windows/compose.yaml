services:
  first: { build: . }
  watch:
    image: redis:7.2
    command: sh -c "echo 'sentinel monitor one 127.0.0.1 6379 1' > /w.conf && redis-sentinel /w.conf"
