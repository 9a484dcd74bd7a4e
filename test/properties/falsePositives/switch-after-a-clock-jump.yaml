# sentinel-keeps-periods, seed 754068
name: switch-after-a-clock-jump
topology:
  redis:
    a1:
      - replica-priority 0
      - min-replicas-to-write 1
      - min-replicas-max-lag 5
      - repl-diskless-sync no
      - appendfsync no
    a2:
      - replicaof a1 6379
      - min-replicas-to-write 1
      - min-replicas-max-lag 5
      - repl-diskless-sync no
      - repl-timeout 12
      - appendfsync no
    a3:
      - replicaof a1 6379
      - min-replicas-to-write 1
      - min-replicas-max-lag 5
      - repl-diskless-sync no
      - replica-lazy-flush yes
      - appendfsync no
  sentinels:
    s1: &lines1
      - sentinel resolve-hostnames yes
      - sentinel monitor mymaster a1 6379 2
      - sentinel down-after-milliseconds mymaster 3000
      - sentinel failover-timeout mymaster 5000
      - sentinel parallel-syncs mymaster 2
    s2: *lines1
    s3: *lines1
  isRandom: true
  hosts:
    box1:
      - a1
      - a3
      - s2
    box2:
      - a2
      - s1
      - s3
network:
  {
    latency: 5ms,
    jitter: 500us,
    loss: 0,
    overrides: [{ between: [s2, s1], latency: 50us, jitter: 5us, loss: 0 }],
  }
clients:
  - { name: app, discover: [s3], rediscover: always, write: 200ms, timeout: 250ms, subscribe: true }
  - { name: pinned, at: a1, connect: a1, rediscover: always, write: 200ms, timeout: 250ms }
duration: 74427ms
timeline:
  - { at: 23660ms, command: [[a1, a2, a3], CONFIG, SET, save, ""] }
  - { at: 26s, power-off: a1 }
  - { at: 29412898us, clock: { node: s2, by: -32300ms } }
  - { at: 44427ms, start: a1 }
