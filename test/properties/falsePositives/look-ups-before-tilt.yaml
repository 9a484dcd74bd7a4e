# tilt-for-a-reason, seed 865135
name: look-ups-before-tilt
about: "three look-ups in a row take longer than tilt-trigger"
topology:
  redis:
    a1: &a1
      - repl-diskless-sync no
      - save ""
    b1: *a1
    b2: &a2
      - replicaof b1 6379
      - repl-diskless-sync no
      - save ""
    b3: *a2
    b4: *a2
    b5: *a2
  sentinels:
    s1: &a3
      - sentinel resolve-hostnames yes
      - sentinel monitor mymaster a1 6379 1
      - sentinel down-after-milliseconds mymaster 5000
      - sentinel failover-timeout mymaster 10000
      - sentinel monitor second b1 6379 1
      - sentinel down-after-milliseconds second 5000
      - sentinel failover-timeout second 10000
    s2: *a3
network: { latency: 50us, jitter: 0s, loss: 0 }
clients:
  - { name: app, discover: sentinel, write: 200ms }
duration: 60s
timeline:
  - { at: 2s, kill: b1 }
  - { at: 8s, kill: b2 }
  - { at: 23s, names: { unresolvable: [b1], after: 800ms }, for: 9s }
