# promoted-soon, seed 628505
name: two-leaders-at-once
about: "The first leader tells the choice of the second to follow its own (S-RECONF-3)."
topology:
  redis:
    a1: &a2
      - repl-diskless-sync no
      - save ""
    a2: &a1
      - replicaof a1 6379
      - repl-diskless-sync no
      - save ""
    a3: *a1
    a4: *a1
    b1: *a2
    b2: &a3
      - replicaof b1 6379
      - repl-diskless-sync no
      - save ""
    b3: *a3
    b4: *a3
    b5: *a3
    b6: *a3
  sentinels:
    s1: &a4
      - sentinel resolve-hostnames yes
      - sentinel monitor mymaster a1 6379 1
      - sentinel down-after-milliseconds mymaster 1000
      - sentinel failover-timeout mymaster 10000
      - sentinel monitor second b1 6379 1
      - sentinel down-after-milliseconds second 1000
      - sentinel failover-timeout second 10000
    s2: *a4
    s3: *a4
    s4: *a4
    s5: *a4
network: { latency: 40ms, jitter: 0s, loss: 0 }
clients:
  - { name: app, discover: sentinel, write: 200ms }
duration: 60s
timeline:
  - { at: 0s, kill: b6 }
  - { at: 3145ms, kill: "@master" }
