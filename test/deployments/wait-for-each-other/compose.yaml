services:
  store:
    image: redis:7.2
    command: sh -c 'until redis-cli -h watch -p 26379 ping; do sleep 1; done; redis-server'
  watch:
    image: redis:7.2
    command: >
      sh -c "until redis-cli -h store ping | grep PONG; do sleep 1; done;
      printf 'sentinel resolve-hostnames yes\nsentinel monitor store store 6379 1\n' > /w.conf; redis-sentinel /w.conf"
