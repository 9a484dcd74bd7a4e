# losses-are-classified, seed 1
name: master-by-its-file
about: "A replica whose file still calls it a master is one when it starts again; Sentinel has the other follow it (R-ROLE-6, R-LOSS-21)."
topology:
  redis:
    a1: []
    a2: ["replicaof a1 6379"]
  sentinels:
    s1:
      - sentinel resolve-hostnames yes
      - sentinel monitor mymaster a1 6379 1
      - sentinel down-after-milliseconds mymaster 5000
      - sentinel failover-timeout mymaster 10000
network: { latency: 50us, jitter: 0s, loss: 0 }
clients:
  - { name: app, discover: sentinel, write: 200ms, timeout: 1s }
  - { name: pinned, at: a1, connect: a1, write: 200ms, timeout: 1s }
duration: 60s
timeline:
  - { at: 1s, command: [s1, SENTINEL, FAILOVER, mymaster] }
  - { at: 3s, command: [a2, REPLICAOF, a1, "6379"] }
  - { at: 4s, kill: a2 }
  - { at: 5s, start: a2 }
