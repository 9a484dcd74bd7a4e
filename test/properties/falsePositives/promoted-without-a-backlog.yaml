# full-sync-for-a-reason, seed 437718
name: promoted-without-a-backlog
about: A replica that was started again has no backlog (R-BKLG-2); promoted, it cannot continue what others hold.
topology:
  redis:
    a1: &a2
      - save ""
    a2: &a1
      - replicaof a1 6379
      - save ""
    a3: *a1
    a4: *a1
    a5: *a1
    a6:
      - replicaof a1 6379
      - replica-priority 1
      - save ""
    a7: *a1
    b1: *a2
    b2: &a3
      - replicaof b1 6379
      - save ""
    b3: *a3
    c1: *a2
  sentinels:
    s1: &a4
      - sentinel resolve-hostnames yes
      - sentinel monitor mymaster a1 6379 1
      - sentinel down-after-milliseconds mymaster 5000
      - sentinel failover-timeout mymaster 10000
      - sentinel monitor second b1 6379 1
      - sentinel down-after-milliseconds second 5000
      - sentinel failover-timeout second 10000
      - sentinel monitor third c1 6379 1
      - sentinel down-after-milliseconds third 5000
      - sentinel failover-timeout third 10000
    s2: *a4
    s3: *a4
    s4: *a4
    s5: *a4
    s6: *a4
    s7: *a4
    s8: *a4
    s9: *a4
  boxes:
    box1:
      - a1
      - a3
      - a5
      - a7
      - b2
      - c1
      - s2
      - s4
      - s6
      - s8
    box2:
      - a2
      - a4
      - a6
      - b1
      - b3
      - s1
      - s3
      - s5
      - s7
      - s9
network: { latency: 50us, jitter: 0s, loss: 0 }
clients:
  - { name: app, discover: sentinel, write: 200ms }
duration: 60s
timeline:
  - { at: 17s, kill: a1 }
  - { at: 18s, power-off: box2 }
  - { at: 19s, start: [a2, a4, a6, b1, b3, s1, s3, s5, s7, s9] }
