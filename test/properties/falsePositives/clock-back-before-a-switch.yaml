# role-change-has-cause, seed 719944
name: clock-back-before-a-switch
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
    a4: *lines1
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
duration: 44s
timeline:
  - { at: 3s, clock: { node: s2, by: -40s } }
  - { at: 3s, crash: "@master", for: 25s }
