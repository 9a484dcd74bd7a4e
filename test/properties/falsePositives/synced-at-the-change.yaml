# restart-keeps-the-data, seed 191371
name: synced-at-the-change
about: "A change to appendfsync always syncs the earlier writes, also if no other follows (R-AOF-3)."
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
  sentinels:
    s1:
      - sentinel resolve-hostnames yes
      - sentinel monitor mymaster a1 6379 1
      - sentinel down-after-milliseconds mymaster 5000
      - sentinel failover-timeout mymaster 5000
network: { latency: 50us, jitter: 0s, loss: 0 }
clients:
  - { name: app, discover: sentinel, write: 200ms }
duration: 17s
timeline:
  - { at: 697ms, command: ["@master", CONFIG, SET, min-replicas-to-write, "2"] }
  - { at: 697ms, command: ["@master", CONFIG, SET, appendfsync, always] }
  - { at: 1s, power-off: "@master", for: 10s }
