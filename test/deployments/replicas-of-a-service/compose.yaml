services:
  redis: { image: "redis:7.2" }
  replica: { image: "redis:7.2", command: redis-server --replicaof redis 6379, deploy: { replicas: 3 } }
  sentinel:
    image: redis:7.2
    scale: 3
    command: >-
      sh -c 'printf "sentinel resolve-hostnames yes\nsentinel monitor mymaster redis 6379 2\n" > /data/sentinel.conf
      && redis-sentinel /data/sentinel.conf'
