# parallel-syncs, seed 12
name: three-switches-in-a-row
about: The failovers of three masters end at once; one is switched a tick, and INFO shows the last call of the others in between (S-TIMER-8).
topology:
  redis:
    a1: []
    a2: [replicaof a1 6379, replica-priority 1]
    a3: &a [replicaof a1 6379]
    a4: *a
    b1: []
    b2: [replicaof b1 6379, replica-priority 1]
    b3: &b [replicaof b1 6379]
    b4: *b
    c1: []
    c2: [replicaof c1 6379, replica-priority 1]
    c3: &c [replicaof c1 6379]
    c4: *c
  sentinels:
    s1:
      - sentinel resolve-hostnames yes
      - sentinel monitor mymaster a1 6379 1
      - sentinel down-after-milliseconds mymaster 10000
      - sentinel failover-timeout mymaster 3000
      - sentinel monitor second b1 6379 1
      - sentinel down-after-milliseconds second 10000
      - sentinel failover-timeout second 3000
      - sentinel monitor third c1 6379 1
      - sentinel down-after-milliseconds third 10000
      - sentinel failover-timeout third 3000
network: { latency: 50us, jitter: 0s, loss: 0 }
duration: 30s
timeline:
  - { at: 1s, isolate: s1, for: 10500ms }
