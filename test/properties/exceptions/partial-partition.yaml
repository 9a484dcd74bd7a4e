name: partial-partition
about: The Sentinels still reach a master that has lost its replicas.
topology:
  redis:
    r1: [min-replicas-to-write 1]
    r2: [replicaof r1 6379, min-replicas-to-write 1]
    r3: [replicaof r1 6379, min-replicas-to-write 1]
  sentinels:
    s1: &sentinel
      - sentinel resolve-hostnames yes
      - sentinel monitor mymaster r1 6379 2
      - sentinel down-after-milliseconds mymaster 1000
      - sentinel failover-timeout mymaster 3000
    s2: *sentinel
    s3: *sentinel
duration: 105s
clients:
  - { name: app, discover: sentinel, write: 500ms }
timeline:
  - { at: 0s, cut: [[r1], [r2, r3]] }
