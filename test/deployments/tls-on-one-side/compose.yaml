services:
  r1: &r
    image: bitnami/redis:7.4
    environment: &tls
      REDIS_REPLICATION_MODE: master
      REDIS_PASSWORD: pw
      REDIS_TLS_ENABLED: "yes"
      REDIS_TLS_CERT_FILE: /tls/redis.crt
      REDIS_TLS_KEY_FILE: /tls/redis.key
      REDIS_TLS_CA_FILE: /tls/ca.crt
    volumes: [./tls:/tls]
  r2:
    <<: *r
    environment:
      { <<: *tls, REDIS_REPLICATION_MODE: replica, REDIS_MASTER_HOST: r1, REDIS_MASTER_PASSWORD: pw }
  s1: &s
    image: bitnami/redis-sentinel:7.4
    environment: { REDIS_MASTER_HOST: r1, REDIS_MASTER_PASSWORD: pw }
  s2: *s
  s3: *s
