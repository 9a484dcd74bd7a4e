# fenced-in-time, seed 761096
name: cron-drift-at-a-high-hz
about: "With hz 500, a second of the cron has 500 ticks, which together end over 0.2 s late."
topology:
  redis:
    a1:
      - min-replicas-to-write 2
      - min-replicas-max-lag 2
      - repl-diskless-sync no
      - save ""
      - hz 500
    a2: &lines1
      - replicaof a1 6379
      - min-replicas-to-write 2
      - min-replicas-max-lag 2
      - repl-diskless-sync no
      - save ""
      - hz 500
    a3: *lines1
    a4: *lines1
  sentinels:
    s1:
      - sentinel resolve-hostnames yes
      - sentinel monitor mymaster a1 6379 1
      - sentinel down-after-milliseconds mymaster 3000
      - sentinel failover-timeout mymaster 5000
  isRandom: true
network: { latency: 50us, jitter: 0s, loss: 0 }
clients:
  - { name: app, discover: sentinel, write: 200ms }
duration: 19s
timeline:
  - { at: 6s, pause: a2, for: 8s }
  - { at: 10s, pause: a4, for: 13s }
