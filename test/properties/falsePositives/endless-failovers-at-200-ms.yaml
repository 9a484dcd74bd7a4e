# convergence, seed 239806
name: endless-failovers-at-200-ms
topology:
  server: valkey:8.1
  redis:
    a1:
      - replica-priority 1
      - min-replicas-to-write 1
      - repl-backlog-size 16384
      - repl-diskless-sync no
      - appendonly yes
      - repl-diskless-sync-max-replicas 1
      - repl-diskless-load on-empty-db
      - dual-channel-replication-enabled yes
      - save ""
      - shutdown-timeout 1
    a2: &lines1
      - replicaof a1 6379
      - min-replicas-to-write 1
      - repl-backlog-size 16384
      - repl-diskless-sync no
      - appendonly yes
      - repl-diskless-sync-max-replicas 1
      - repl-diskless-load on-empty-db
      - dual-channel-replication-enabled yes
      - save ""
      - shutdown-timeout 1
    a3: *lines1
  sentinels:
    s1: &lines2
      - sentinel resolve-hostnames yes
      - sentinel monitor mymaster a1 6379 1
      - sentinel down-after-milliseconds mymaster 200
      - sentinel failover-timeout mymaster 5000
      - sentinel parallel-syncs mymaster 3
    s2: *lines2
    s3: *lines2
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
    overrides: [{ between: [a2, a3], latency: 500us, jitter: 0s, loss: 0 }],
  }
dataset: { keys: 104858, valueBytes: 100 }
compression: "1"
savingSpeed: 4mb/s
loadingSpeed: 4mb/s
clients:
  - { name: app, discover: sentinel, write: 200ms }
duration: 197190ms
timeline:
  - { at: 18329ms, kill: a1 }
  - { at: 18529ms, start: a1 }
  - { at: 19669ms, kill: a1 }
  - { at: 19719ms, start: a1 }
  - { at: 20290ms, kill: a1 }
  - { at: 20790ms, start: a1 }
