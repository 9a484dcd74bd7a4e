# docker stack deploy, on three machines
services:
  cache:
    image: redis:7.0
  cache-copy:
    image: redis:7.0
    command: redis-server --replicaof cache 6379
  watch:
    image: redis:7.0
    command: >
      sh -c 'printf "sentinel resolve-hostnames yes\nsentinel monitor cache cache 6379 2\n" > /data/watch.conf
      && exec redis-sentinel /data/watch.conf'
    deploy:
      mode: global
