# replication-keeps-periods, seed 302254
name: resync-just-before-time-zero
about: A PING waits for a full resync that ends just before time zero.
topology:
  redis:
    a1:
      - appendonly yes
      - save ""
    a2: &lines1
      - replicaof a1 6379
      - appendonly yes
      - save ""
    a3: *lines1
  sentinels:
    s1: &lines2
      - sentinel resolve-hostnames yes
      - sentinel monitor mymaster a1 6379 2
      - sentinel down-after-milliseconds mymaster 50
      - sentinel failover-timeout mymaster 12000
    s2: *lines2
    s3: *lines2
  isRandom: true
network: { latency: 40ms, jitter: 0s, loss: 0 }
dataset: { keys: 100000, valueBytes: 100 }
clients:
  - { name: app, discover: sentinel, write: 200ms }
duration: 13s
timeline: []
