# Everything that documents in this folder are rehearsed on.
services:
  redis-master:
    image: redis:7.2
    container_name: redis-master
    restart: always
    ports: ["6379:6379"]
    volumes: ["master-data:/data"]
  redis-replica-1:
    image: redis:7.2
    container_name: redis-replica-1
    command: redis-server --replicaof redis-master 6379 --appendonly yes
    ports: ["6380:6379"]
  redis-replica-2:
    image: redis:7.2
    container_name: redis-replica-2
    command: redis-server --replicaof redis-master 6379
  sentinel-1: &sentinel
    image: redis:7.2
    container_name: sentinel-1
    command: sh -c "cp /etc/sentinel.conf /data/sentinel.conf && exec redis-sentinel /data/sentinel.conf"
    volumes: ["./sentinel.conf:/etc/sentinel.conf:ro"]
    ports: ["26379:26379"]
    depends_on: [redis-master]
  sentinel-2:
    <<: *sentinel
    container_name: sentinel-2
    ports: []
  sentinel-3:
    <<: *sentinel
    container_name: sentinel-3
    ports: []
  web:
    image: nginx:alpine
volumes:
  master-data:
