# convergence, seed 2
name: overtaken-failover
about: A leader that still waits for a replica takes the epoch of a second failover, back to the old master, and then ends its own (S-HELLO-10).
topology:
  redis:
    r1: []
    r2: ["replicaof r1 6379"]
    r3: ["replicaof r1 6379", "replica-priority 0"]
  sentinels:
    s1:
      - sentinel resolve-hostnames yes
      - sentinel monitor mymaster r1 6379 1
      - sentinel down-after-milliseconds mymaster 5000
      - sentinel failover-timeout mymaster 20000
    s2: &s
      - sentinel resolve-hostnames yes
      - sentinel monitor mymaster r1 6379 1
      - sentinel down-after-milliseconds mymaster 5500
      - sentinel failover-timeout mymaster 20000
    s3: *s
clients:
  - { name: app, discover: [s1], write: 50ms }
timeline:
  - { at: 0s, kill: r1 }
  - { at: 3s, cut: [[r3, s2], [r2]] }
  - { at: 7s, start: r1 }
  - { at: 16s, heal: all }
duration: 335s
