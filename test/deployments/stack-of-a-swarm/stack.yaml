services:
  main:
    image: acme/redis-server
    deploy: { placement: { constraints: [node.labels.data == main] } }
  copy:
    image: acme/redis-server
    command: redis-server /etc/redis.conf --replicaof tasks.main 6379
    deploy:
      replicas: 4
      placement: { max_replicas_per_node: 1, constraints: [node.labels.data == copy] }
  watch:
    image: acme/redis-sentinel
    deploy: { mode: global }
