services:
  r1: { image: "bitnami/redis:7.4", environment: { REDIS_REPLICATION_MODE: master, REDIS_PASSWORD: pw } }
  r2: &replica
    image: bitnamilegacy/redis:7.4
    environment:
      [REDIS_REPLICATION_MODE=slave, REDIS_MASTER_HOST=r1, REDIS_MASTER_PASSWORD=pw, REDIS_PASSWORD=pw]
  r3: *replica
  s1: &sentinel
    image: bitnami/redis-sentinel:7.4
    environment:
      REDIS_MASTER_HOST: r1
      REDIS_MASTER_PASSWORD: pw
      REDIS_SENTINEL_DOWN_AFTER_MILLISECONDS: 5000
  s2: *sentinel
  s3: *sentinel
