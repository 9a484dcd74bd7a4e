# losses-are-classified, seed 239646
name: stamped-ahead
about: A Sentinel that waits for its disk stamps what it says ahead of others; a promotion told after that, and before the write, still counts (S-TIMER-3).
topology:
  redis:
    a1:
      - min-replicas-max-lag 5
      - repl-backlog-size 16384
      - save ""
    a2: &a1
      - replicaof a1 6379
      - replica-priority 0
      - min-replicas-max-lag 5
      - repl-backlog-size 16384
      - save ""
    a3: *a1
    a4:
      - replicaof a1 6379
      - replica-priority 1
      - min-replicas-max-lag 5
      - repl-backlog-size 16384
      - save ""
    a5:
      - replicaof a1 6379
      - min-replicas-max-lag 5
      - repl-backlog-size 16384
      - save ""
    a6: *a1
  sentinels:
    s1: &a2
      - sentinel resolve-hostnames yes
      - sentinel monitor mymaster a1 6379 3
      - sentinel down-after-milliseconds mymaster 10000
      - sentinel failover-timeout mymaster 3000
      - sentinel parallel-syncs mymaster 2
    s2: *a2
    s3: *a2
    s4: *a2
    s5: *a2
  boxes:
    box1:
      - a1
      - a3
      - a5
      - s1
      - s3
      - s5
    box2:
      - a2
      - a4
      - a6
      - s2
      - s4
network:
  {
    latency: 500us,
    jitter: 50us,
    loss: 0,
    overrides: [{ between: [a5, s4], latency: 500us, jitter: 50us, loss: 0 }],
  }
dataset: { keys: 1000, valueBytes: 100 }
clients:
  - { name: app, discover: sentinel, write: 200ms, timeout: 250ms, subscribe: true }
  - { name: pinned, at: a1, connect: a1, write: 200ms, timeout: 250ms }
duration: 40s
timeline:
  - { at: 3s, command: [s2, SENTINEL, FAILOVER, mymaster] }
