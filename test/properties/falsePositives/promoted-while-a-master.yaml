# losses-are-classified, seed 5
name: promoted-while-a-master
about: "two servers take themselves for masters, and Sentinel promotes each of them in turn: what they took is lost at the second promotion, which changes no role"
topology:
  redis:
    a1:
      - replica-priority 0
      - min-replicas-max-lag 5
      - repl-backlog-size 65536
      - save ""
    a2:
      - replicaof a1 6379
      - min-replicas-max-lag 5
      - repl-backlog-size 65536
      - save ""
  sentinels:
    s1: &a1
      - sentinel resolve-hostnames yes
      - sentinel monitor mymaster a1 6379 1
      - sentinel down-after-milliseconds mymaster 1000
      - sentinel failover-timeout mymaster 3000
      - sentinel parallel-syncs mymaster 3
    s2: *a1
    s3: *a1
    s4: *a1
    s5: *a1
    s6: *a1
    s7: *a1
  boxes:
    box1:
      - a1
      - s2
      - s5
    box2:
      - a2
      - s3
      - s6
    box3:
      - s1
      - s4
      - s7
network:
  {
    latency: 40ms,
    jitter: 0s,
    loss: 0,
    overrides: [{ between: [s5, a2], latency: 500us, jitter: 50us, loss: 0.001 }],
  }
dataset: { keys: 1000, valueBytes: 100 }
clients:
  - { name: app, discover: sentinel, rediscover: always, write: 50ms }
  - { name: pinned, at: a1, connect: a1, rediscover: always, write: 50ms }
duration: 60s
timeline:
  - { at: 236ms, command: [a2, DEBUG, SLEEP, "8"] }
  - { at: 11s, command: [a1, BGSAVE] }
  - { at: 12s, kill: a1 }
  - { at: 12s, restore: { node: a1, backup: 1 } }
  - { at: 16s, cut: [a1, s2], for: 8s }
  - { at: 18708ms, command: [a2, DEBUG, SLEEP, "5"] }
  - { at: 19s, start: a1 }
  - { at: 27784ms, command: [a1, DEBUG, SLEEP, "8"] }
