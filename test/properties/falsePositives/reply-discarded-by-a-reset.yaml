# sdown-within, seed 382581
name: reply-discarded-by-a-reset
topology:
  server: valkey:9.1
  redis:
    a1: &lines1
      - min-replicas-to-write 1
      - repl-backlog-size 16384
      - repl-diskless-sync no
      - appendonly yes
      - replica-serve-stale-data no
      - replica-announced no
      - save ""
      - key-load-delay 100
    a2:
      - replicaof a1 6379
      - min-replicas-to-write 1
      - repl-backlog-size 16384
      - repl-diskless-sync no
      - appendonly yes
      - replica-serve-stale-data no
      - replica-announced no
      - save ""
      - key-load-delay 100
    a3:
      - replicaof a1 6379
      - min-replicas-to-write 1
      - repl-backlog-size 16384
      - repl-diskless-sync no
      - appendonly yes
      - replica-serve-stale-data no
      - replica-announced no
      - repl-timeout 120
      - save ""
      - key-load-delay 100
    b1: *lines1
    b2:
      - replicaof b1 6379
      - min-replicas-to-write 1
      - repl-backlog-size 16384
      - repl-diskless-sync no
      - appendonly yes
      - replica-serve-stale-data no
      - replica-announced no
      - save ""
      - timeout 1
      - key-load-delay 100
    b3:
      - replicaof b1 6379
      - min-replicas-to-write 1
      - repl-backlog-size 16384
      - repl-diskless-sync no
      - appendonly yes
      - replica-serve-stale-data no
      - replica-announced no
      - save ""
      - key-load-delay 100
  sentinels:
    s1: &lines2
      - sentinel resolve-hostnames yes
      - sentinel monitor mymaster a1 6379 2
      - sentinel down-after-milliseconds mymaster 50
      - sentinel failover-timeout mymaster 100
      - sentinel parallel-syncs mymaster 3
      - sentinel monitor second b1 6379 2
      - sentinel down-after-milliseconds second 50
      - sentinel failover-timeout second 100
      - sentinel parallel-syncs second 3
    s2: *lines2
    s3: *lines2
  isRandom: true
  hosts:
    box1:
      - a1
      - b1
      - s1
    box2:
      - a2
      - b2
      - s2
    box3:
      - a3
      - b3
      - s3
network:
  {
    latency: 5ms,
    jitter: 0s,
    loss: 0,
    overrides: [{ between: [b1, s2], latency: 40ms, jitter: 4ms, loss: 0 }],
  }
clients:
  - { name: app, discover: [s3], write: 200ms }
duration: 25s
timeline:
  - { at: 9937ms, command: [s1, SENTINEL, RESET, mymaster] }
  - { at: 24s, rejoin: a1 }
