# replication-keeps-periods, seed 189697
name: relayed-pings-after-a-pause
about: A resumed replica relays its master's queued PINGs to its own replica, with only its fsyncs between them (R-TMO-3).
topology:
  redis:
    a1:
      - repl-diskless-sync no
      - appendonly yes
      - save ""
    a2:
      - replicaof a1 6379
      - repl-diskless-sync no
      - appendonly yes
      - save ""
      - appendfsync always
    a3:
      - replicaof a2 6379
      - repl-diskless-sync no
      - appendonly yes
      - save ""
  sentinels:
    s1:
      - sentinel resolve-hostnames yes
      - sentinel monitor mymaster a1 6379 1
      - sentinel down-after-milliseconds mymaster 3000
      - sentinel failover-timeout mymaster 5000
  isRandom: true
network: { latency: 50us, jitter: 0s, loss: 0 }
clients:
  - { name: app, discover: sentinel, write: 200ms }
duration: 61s
timeline:
  - { at: 0s, pause: a2, for: 55648ms }
