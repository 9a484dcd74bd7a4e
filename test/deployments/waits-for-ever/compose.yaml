services:
  store:
    image: redis:7.2
    environment: { FIRST: store-zero }
    command: >
      sh -c 'until [ "$$(redis-cli -h $$FIRST ping)" = PONG ]; do sleep 1; done; redis-server --replicaof $$FIRST 6379'
  watch:
    image: redis:7.2
    command: sh -c "echo 'sentinel monitor store 10.1.1.1 6379 1' > /w.conf && redis-sentinel /w.conf"
