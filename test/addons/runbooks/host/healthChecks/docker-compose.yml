x-often: &often { interval: 5s, timeout: 3s, retries: 3 }
services:
  master:
    image: redis:7.0.15
    container_name: master
    command: redis-server --requirepass pw --masterauth pw
    healthcheck: { <<: *often, test: [CMD, redis-cli, -a, pw, ping] }
  replica:
    image: redis:7.0.15
    container_name: replica
    command: redis-server --requirepass pw --masterauth pw --replicaof master 6379
    depends_on: { master: { condition: service_healthy } }
    healthcheck: { <<: *often, test: redis-cli -a pw info replication | grep master_link_status:up }
  locked-out:
    image: redis:7.0.15
    container_name: locked-out
    command: redis-server --requirepass pw --masterauth pw --replicaof master 6379
    healthcheck: { <<: *often, test: redis-cli ping | grep PONG, start_period: 20s }
  without:
    image: redis:7.0.15
    container_name: without
    command: redis-server --requirepass pw --masterauth pw --replicaof master 6379
  late:
    image: redis:7.0.15
    container_name: late
    command: redis-server --requirepass pw --masterauth pw --replicaof master 6379
    depends_on: { locked-out: { condition: service_healthy } }
