# On the network of the host the image announces the port of the master, as nobody says REDIS_REPLICA_PORT.
x-all: &all { network_mode: host }
services:
  r1:
    {
      <<: *all,
      image: "bitnami/redis:7.2",
      environment: { REDIS_REPLICATION_MODE: master, ALLOW_EMPTY_PASSWORD: "yes" },
    }
  r2:
    <<: *all
    image: bitnami/redis:7.2
    environment:
      {
        REDIS_REPLICATION_MODE: slave,
        REDIS_MASTER_HOST: localhost,
        REDIS_PORT_NUMBER: 6380,
        ALLOW_EMPTY_PASSWORD: "yes",
      }
  s1: &sentinel
    <<: *all
    image: bitnami/redis-sentinel:7.2
    environment: &watching { REDIS_MASTER_HOST: 127.0.0.1, REDIS_SENTINEL_DOWN_AFTER_MILLISECONDS: 3000 }
  s2: { <<: *sentinel, environment: { <<: *watching, REDIS_SENTINEL_PORT_NUMBER: 26380 } }
  s3: { <<: *sentinel, environment: { <<: *watching, REDIS_SENTINEL_PORT_NUMBER: 26381 } }
