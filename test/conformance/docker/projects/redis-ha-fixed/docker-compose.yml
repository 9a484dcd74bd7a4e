# The Redis services of examples/redis-ha, after check --fix --unsafe-fixes.
# One master, two replicas, three Sentinels. This is ../redis-ha-as-written with the minimal fixes that make
# it fail over. Its other weaknesses remain on purpose, so that the simulator has something to find.
services:
  redis-master:
    image: redis:7-alpine
    container_name: odoo19_redis_master
    command: redis-server /data/redis-master.conf
    volumes:
      # Still read-only: CONFIG REWRITE fails, so this server always restarts as a master.
      - ./redis/redis-master.conf:/usr/local/etc/redis/redis.conf:ro
      - redis_master_data:/data
    networks:
      default:
        ipv4_address: 10.204.17.11
    entrypoint:
      - sh
      - -c
      - '[ -s /data/redis-master.conf ] || cat /usr/local/etc/redis/redis.conf > /data/redis-master.conf && exec docker-entrypoint.sh "$$@"'
      - sh

  redis-replica-1:
    image: redis:7-alpine
    container_name: odoo19_redis_replica_1
    command: redis-server /data/redis-replica-1.conf
    volumes:
      # Fix: mount the configuration file that the command uses.
      - ./redis/redis-replica.conf:/usr/local/etc/redis/redis.conf:ro
      - redis_replica_1_data:/data
    depends_on: [redis-master]
    networks:
      default:
        ipv4_address: 10.204.17.12
    entrypoint:
      - sh
      - -c
      - '[ -s /data/redis-replica-1.conf ] || cat /usr/local/etc/redis/redis.conf > /data/redis-replica-1.conf && exec docker-entrypoint.sh "$$@"'
      - sh

  redis-replica-2:
    image: redis:7-alpine
    container_name: odoo19_redis_replica_2
    command: redis-server /data/redis-replica-2.conf
    volumes:
      # Fix: mount the configuration file that the command uses.
      - ./redis/redis-replica.conf:/usr/local/etc/redis/redis.conf:ro
      - redis_replica_2_data:/data
    depends_on: [redis-master]
    networks:
      default:
        ipv4_address: 10.204.17.13
    entrypoint:
      - sh
      - -c
      - '[ -s /data/redis-replica-2.conf ] || cat /usr/local/etc/redis/redis.conf > /data/redis-replica-2.conf && exec docker-entrypoint.sh "$$@"'
      - sh

  redis-sentinel-1:
    image: redis:7-alpine
    container_name: odoo19_redis_sentinel_1
    command: redis-sentinel /usr/local/etc/redis/sentinel.conf
    volumes:
      # Fix: Sentinel rewrites its file, so each one needs its own writable directory.
      - ./redis/sentinel-1:/usr/local/etc/redis
    depends_on: [redis-master, redis-replica-1, redis-replica-2]
    networks:
      default:
        ipv4_address: 10.204.17.14

  redis-sentinel-2:
    image: redis:7-alpine
    container_name: odoo19_redis_sentinel_2
    command: redis-sentinel /usr/local/etc/redis/sentinel.conf
    volumes:
      # Fix: Sentinel rewrites its file, so each one needs its own writable directory.
      - ./redis/sentinel-2:/usr/local/etc/redis
    depends_on: [redis-master, redis-replica-1, redis-replica-2]
    networks:
      default:
        ipv4_address: 10.204.17.15

  redis-sentinel-3:
    image: redis:7-alpine
    container_name: odoo19_redis_sentinel_3
    command: redis-sentinel /usr/local/etc/redis/sentinel.conf
    volumes:
      # Fix: Sentinel rewrites its file, so each one needs its own writable directory.
      - ./redis/sentinel-3:/usr/local/etc/redis
    depends_on: [redis-master, redis-replica-1, redis-replica-2]
    networks:
      default:
        ipv4_address: 10.204.17.16

volumes:
  redis_master_data:
    name: odoo19_redis_master_data
  redis_replica_1_data:
    name: odoo19_redis_replica_1_data
  redis_replica_2_data:
    name: odoo19_redis_replica_2_data

networks:
  default:
    ipam:
      config:
        - subnet: 10.204.17.0/24
          ip_range: 10.204.17.128/25
