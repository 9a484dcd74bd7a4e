# promoted-soon, seed 313862
name: info-after-a-clock-jump
topology:
  server: redis:8.2
  redis:
    a1:
      - min-replicas-to-write 1
      - min-replicas-max-lag 5
      - repl-diskless-sync no
      - appendonly yes
      - save ""
      - appendfsync always
    a2:
      - replicaof a1 6379
      - replica-priority 50
      - min-replicas-to-write 1
      - min-replicas-max-lag 5
      - repl-diskless-sync no
      - appendonly yes
      - replica-serve-stale-data no
      - save ""
      - appendfsync always
    a3:
      - replicaof a1 6379
      - min-replicas-to-write 1
      - min-replicas-max-lag 5
      - repl-diskless-sync no
      - appendonly yes
      - save ""
      - appendfsync always
  sentinels:
    s1: &lines1
      - sentinel resolve-hostnames yes
      - sentinel monitor mymaster a1 6379 2
      - sentinel down-after-milliseconds mymaster 3000
      - sentinel failover-timeout mymaster 1500
    s2: *lines1
    s3: *lines1
  isRandom: true
  hosts:
    box1:
      - a1
      - s1
    box2:
      - a2
      - s2
    box3:
      - a3
      - s3
network:
  {
    latency: 50us,
    jitter: 0s,
    loss: 0,
    overrides: [{ between: [s3, a2], latency: 50us, jitter: 5us, loss: 0 }],
  }
dataset: { keys: 1000, valueBytes: 100 }
wait: "2"
clients:
  - { name: app, discover: sentinel, rediscover: always, write: 100ms, timeout: 3s, subscribe: true }
  - { name: pinned, at: a1, connect: a1, rediscover: always, write: 100ms, timeout: 3s }
duration: 61s
timeline:
  - { at: 20s, network: { latency: 8050us, jitter: 4025us, loss: 0 }, for: 7767ms }
  - { at: 25170ms, power-off: a1 }
  - { at: 28584501us, start: a1 }
  - { at: 28632357us, clock: { node: s1, by: -31200ms } }
  - { at: 58170ms, start: a1 }
