services:
  r1:
    {
      image: "${REDIS_IMAGE}",
      env_file: .env,
      command: sh -c 'redis-server --requirepass $$REDIS_PASSWORD --masterauth $$REDIS_PASSWORD',
    }
  r2:
    {
      image: "${REDIS_IMAGE}",
      command: "redis-server --requirepass ${REDIS_PASSWORD} --masterauth ${REDIS_PASSWORD} --replicaof r1 6379",
    }
  s1: &sentinel
    image: ${REDIS_IMAGE}
    environment: [REDIS_PASSWORD]
    command:
      - sh
      - -c
      - |
        cp -f /dev/null /s.conf
        echo "sentinel resolve-hostnames yes" >> /s.conf
        echo "sentinel monitor mymaster r1 6379 2" >> /s.conf
        echo "sentinel auth-pass mymaster $$REDIS_PASSWORD" >> /s.conf
        echo "sentinel down-after-milliseconds mymaster 5000" >> /s.conf
        exec redis-sentinel /s.conf
  s2: *sentinel
  s3: *sentinel
