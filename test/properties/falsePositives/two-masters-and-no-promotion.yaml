# losses-are-classified, seed 1
name: two-masters-and-no-promotion
about: "Two servers are masters, and one is told to follow the other: what it took is lost, and nobody is promoted (R-LOSS-21)."
topology:
  redis:
    a1: []
    a2: ["replicaof a1 6379"]
  sentinels:
    s1:
      - sentinel resolve-hostnames yes
      - sentinel monitor mymaster a1 6379 1
      - sentinel down-after-milliseconds mymaster 10000
      - sentinel failover-timeout mymaster 10000
network: { latency: 50us, jitter: 0s, loss: 0 }
clients:
  - { name: app, discover: sentinel, write: 200ms, timeout: 1s, rediscover: always }
duration: 60s
timeline:
  - { at: 20s, command: [s1, SENTINEL, FAILOVER, mymaster] }
  - { at: 25s, command: [s1, SENTINEL, FAILOVER, mymaster] }
  - { at: 28s, command: [a1, REPLICAOF, a2, "6379"] }
