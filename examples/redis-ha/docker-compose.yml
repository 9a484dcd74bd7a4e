# One master, two replicas, three Sentinels. This is ../redis-ha-as-written with the minimal fixes that make
# it fail over. Its other weaknesses remain on purpose, so that the simulator has something to find.
services:
  redis-master:
    image: redis:7-alpine
    container_name: odoo19_redis_master
    command: redis-server /usr/local/etc/redis/redis.conf
    volumes:
      # Still read-only: CONFIG REWRITE fails, so this server always restarts as a master.
      - ./redis/redis-master.conf:/usr/local/etc/redis/redis.conf:ro
      - redis_master_data:/data

  redis-replica-1:
    image: redis:7-alpine
    container_name: odoo19_redis_replica_1
    command: redis-server /usr/local/etc/redis/redis.conf
    volumes:
      # Fix: mount the configuration file that the command uses.
      - ./redis/redis-replica.conf:/usr/local/etc/redis/redis.conf:ro
      - redis_replica_1_data:/data
    depends_on: [redis-master]

  redis-replica-2:
    image: redis:7-alpine
    container_name: odoo19_redis_replica_2
    command: redis-server /usr/local/etc/redis/redis.conf
    volumes:
      # Fix: mount the configuration file that the command uses.
      - ./redis/redis-replica.conf:/usr/local/etc/redis/redis.conf:ro
      - redis_replica_2_data:/data
    depends_on: [redis-master]

  redis-sentinel-1:
    image: redis:7-alpine
    container_name: odoo19_redis_sentinel_1
    command: redis-sentinel /usr/local/etc/redis/sentinel.conf
    volumes:
      # Fix: Sentinel rewrites its file, so each one needs its own writable directory.
      - ./redis/sentinel-1:/usr/local/etc/redis
    depends_on: [redis-master, redis-replica-1, redis-replica-2]

  redis-sentinel-2:
    image: redis:7-alpine
    container_name: odoo19_redis_sentinel_2
    command: redis-sentinel /usr/local/etc/redis/sentinel.conf
    volumes:
      # Fix: Sentinel rewrites its file, so each one needs its own writable directory.
      - ./redis/sentinel-2:/usr/local/etc/redis
    depends_on: [redis-master, redis-replica-1, redis-replica-2]

  redis-sentinel-3:
    image: redis:7-alpine
    container_name: odoo19_redis_sentinel_3
    command: redis-sentinel /usr/local/etc/redis/sentinel.conf
    volumes:
      # Fix: Sentinel rewrites its file, so each one needs its own writable directory.
      - ./redis/sentinel-3:/usr/local/etc/redis
    depends_on: [redis-master, redis-replica-1, redis-replica-2]

  ai-service:
    build: ./ai-service
    container_name: odoo19_ai_service
    environment:
      REDIS_SENTINEL_ENABLED: "true"
      REDIS_SENTINEL_HOSTS: redis-sentinel-1:26379,redis-sentinel-2:26379,redis-sentinel-3:26379
      REDIS_SENTINEL_MASTER_NAME: mymaster
      REDIS_PASSWORD: odoo19_redis_pass
      REDIS_DB: "1"
      # Used only if REDIS_SENTINEL_ENABLED is not true.
      REDIS_HOST: redis-master
      REDIS_PORT: "6379"
    depends_on: [redis-sentinel-1, redis-sentinel-2, redis-sentinel-3]

x-sentinelsim:
  clientOptions:
    # As in ai-service/app.py.
    ai-service: { sentinel: { socket_timeout: 0.5 }, master_for: { socket_timeout: 5 } }

volumes:
  redis_master_data:
    name: odoo19_redis_master_data
  redis_replica_1_data:
    name: odoo19_redis_replica_1_data
  redis_replica_2_data:
    name: odoo19_redis_replica_2_data
