x-on:
  - &a { placement: { constraints: [node.labels.data == a] } }
  - &b { placement: { constraints: [node.labels.data == b] } }
services:
  first:
    image: bitnami/redis:7.4
    environment: &own { REDIS_REPLICATION_MODE: master, REDIS_PASSWORD: pw, REDIS_REPLICA_IP: 10.1.0.1 }
    ports: &port [{ target: 6379, published: 6379, mode: host }]
    volumes: [data:/bitnami/redis/data]
    deploy: *a
  second:
    image: bitnami/redis:7.4
    environment:
      <<: *own
      REDIS_REPLICATION_MODE: replica
      REDIS_REPLICA_IP: 10.1.0.2
      REDIS_MASTER_HOST: 10.1.0.1
      REDIS_MASTER_PASSWORD: pw
    ports: *port
    volumes: [data:/bitnami/redis/data]
    deploy: *b
  watcher:
    image: bitnami/redis-sentinel:7.4
    environment: { REDIS_MASTER_HOST: 10.1.0.1, REDIS_MASTER_PASSWORD: pw }
    deploy: { replicas: 3, placement: { max_replicas_per_node: 1 } }
volumes: { data: {} }
