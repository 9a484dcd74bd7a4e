# shutdown-waits, seed 1
name: ended-by-its-disk-while-it-waits
about: "A replica that waits for its own replica before it shuts down ends at a write that it cannot save (R-SHUT-2, R-RDB-3)."
topology:
  redis:
    a1: &a ["appendonly yes"]
    a2: ["replicaof a1 6379", *a]
    a3: ["replicaof a1 6379", *a]
  sentinels:
    s1:
      - sentinel resolve-hostnames yes
      - sentinel monitor mymaster a1 6379 1
      - sentinel down-after-milliseconds mymaster 10000
      - sentinel failover-timeout mymaster 10000
network: { latency: 50us, jitter: 0s, loss: 0 }
clients:
  - { name: app, discover: sentinel, write: 50ms, timeout: 1s }
duration: 30s
timeline:
  - { at: 1s, command: [a3, REPLICAOF, a2, "6379"] }
  - { at: 3s, stop: a2 }
  - { at: 3.15s, disk: { node: a2, full: true }, for: 5s }
