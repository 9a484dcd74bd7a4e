services:
  r1:
    image: redis:7.2
    command: sh -c 'exec redis-server --requirepass "$$(cat /run/secrets/redis_password)" --masterauth "$$(cat /run/secrets/redis_password)"'
    secrets: [redis_password]
  r2: &replica
    image: redis:7.2
    command: redis-server /conf/replica.conf
    volumes: [settings:/conf]
  r3: *replica
  s1: &sentinel
    image: redis:7.2
    command: redis-sentinel /sentinel.conf
    configs: [{ source: sentinel, target: /sentinel.conf }]
  s2: *sentinel
  s3: *sentinel
volumes:
  settings: { driver_opts: { type: none, o: bind, device: "${PWD}/settings" } }
secrets:
  redis_password: { file: password.txt }
configs:
  sentinel:
    content: |
      sentinel resolve-hostnames yes
      sentinel monitor mymaster r1 6379 2
      sentinel auth-pass mymaster s3cret
