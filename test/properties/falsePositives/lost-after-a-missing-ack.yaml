# same-data-at-the-same-offset, seed 870191
name: lost-after-a-missing-ack
about: A segment is lost while the way back is cut; what is sent after it must not overtake it (R-NET-2).
topology:
  redis:
    a1:
      - min-replicas-max-lag 5
      - repl-backlog-size 16384
      - repl-diskless-sync no
      - appendonly yes
      - save ""
    a2:
      - replicaof a1 6379
      - replica-priority 0
      - min-replicas-max-lag 5
      - repl-backlog-size 16384
      - repl-diskless-sync no
      - appendonly yes
      - save ""
    a3:
      - replicaof a1 6379
      - replica-priority 50
      - min-replicas-max-lag 5
      - repl-backlog-size 16384
      - repl-diskless-sync no
      - appendonly yes
      - save ""
    a4: &a1
      - replicaof a1 6379
      - min-replicas-max-lag 5
      - repl-backlog-size 16384
      - repl-diskless-sync no
      - appendonly yes
      - save ""
    a5: *a1
  sentinels:
    s1: &a2
      - sentinel resolve-hostnames yes
      - sentinel monitor mymaster a1 6379 1
      - sentinel down-after-milliseconds mymaster 3000
      - sentinel failover-timeout mymaster 10000
      - sentinel parallel-syncs mymaster 2
    s2: *a2
    s3: *a2
    s4: *a2
    s5: *a2
    s6: *a2
    s7: *a2
    s8: *a2
    s9: *a2
  boxes:
    box1:
      - a1
      - a3
      - a5
      - s2
      - s4
      - s6
      - s8
    box2:
      - a2
      - a4
      - s1
      - s3
      - s5
      - s7
      - s9
network:
  {
    latency: 40ms,
    jitter: 4ms,
    loss: 0.001,
    overrides: [{ between: [s2, s9], latency: 500us, jitter: 0s, loss: 0 }],
  }
dataset: { keys: 100000, valueBytes: 100 }
clients:
  - { name: app, discover: [s9], rediscover: always, write: 100ms }
  - { name: pinned, at: a1, connect: a1, rediscover: always, write: 100ms }
duration: 60s
timeline:
  - { at: 4s, cut-one-way: [box2, a1], for: 8s }
