# One container for each policy. Nothing in them is watched.
x-redis: &redis { image: redis:7.0.15 }
services:
  always: { <<: *redis, container_name: always, restart: always }
  stopped: { <<: *redis, container_name: stopped, restart: unless-stopped }
  failed: { <<: *redis, container_name: failed, restart: on-failure }
  twice: { <<: *redis, container_name: twice, restart: "on-failure:2" }
  deployed:
    <<: *redis
    container_name: deployed
    restart: always
    deploy: { restart_policy: { condition: on-failure, max_attempts: 1 } }
  small:
    <<: *redis
    container_name: small
    restart: on-failure
    mem_limit: 64m
    command: redis-server --enable-debug-command yes --save ''
  tight:
    <<: *redis
    container_name: tight
    deploy: { resources: { limits: { memory: 918m } } }
    command: redis-server --enable-debug-command yes --save ''
  never: { <<: *redis, container_name: never }
