topology:
  redis:
    db-a: []
    db-b: [replicaof db-a 6379]
    db-c: [replicaof db-a 6379]
  sentinels:
    s1:
      &s [
        sentinel resolve-hostnames yes,
        sentinel monitor prod db-a 6379 2,
        sentinel down-after-milliseconds prod 5000,
        sentinel failover-timeout prod 60000,
      ]
    s2: *s
    s3: *s
  proxies:
    lb:
      config:
        - defaults
        - "  mode tcp"
        - "  timeout connect 3s"
        - "  timeout client 300s"
        - "  timeout server 300s"
        - frontend redis
        - "  bind *:6379"
        - "  default_backend masters"
        - backend masters
        - "  option tcp-check"
        - '  tcp-check send info\ replication\r\n'
        - "  tcp-check expect string role:master"
        - "  server a db-a:6379 check inter 1s"
        - "  server b db-b:6379 check inter 1s"
        - "  server c db-c:6379 check inter 1s"
clients:
  - { name: web, connect: lb, write: 200ms, timeout: none }
timeline:
  - { at: 0s, pause: db-a, for: 20s }
