name: stuck-leader
about: A leader waits for its promoted replica for ever, and is missing from the next quorum.
topology:
  redis:
    r1: []
    r2: [replicaof r1 6379, replica-priority 1]
    r3: [replicaof r1 6379]
  sentinels:
    s1: &sentinel
      - sentinel resolve-hostnames yes
      - sentinel monitor mymaster r1 6379 3
      - sentinel down-after-milliseconds mymaster 1000
      - sentinel failover-timeout mymaster 6000
    s2: *sentinel
    s3: *sentinel
duration: 105s
clients:
  - { name: app, discover: sentinel, write: 500ms }
timeline:
  - { at: 0s, crash: r1 }
  - { at: 0s, cut: [[r2], [r3]] }
  - { at: 6s, crash: r2 }
