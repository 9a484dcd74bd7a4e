# switch-followed, seed 554025
name: hello-after-a-clock-jump
topology:
  redis:
    a1:
      - repl-diskless-sync no
      - save ""
    a2: &lines1
      - replicaof a1 6379
      - repl-diskless-sync no
      - save ""
    a3: *lines1
  sentinels:
    s1: &lines2
      - sentinel resolve-hostnames yes
      - sentinel monitor mymaster a1 6379 2
      - sentinel down-after-milliseconds mymaster 5000
      - sentinel failover-timeout mymaster 5000
    s2: *lines2
    s3: *lines2
  isRandom: true
network: { latency: 50us, jitter: 0s, loss: 0 }
clients:
  - { name: app, discover: sentinel, write: 200ms }
duration: 65s
timeline:
  - { at: 0s, clock: { node: "@leader", by: -40s }, after: +elected-leader }
  - { at: 23s, kill: a1 }
