name: refused-writes
about: The new master has too few replicas.
topology:
  redis:
    r1: [min-replicas-to-write 2]
    r2: [replicaof r1 6379, min-replicas-to-write 2]
    r3: [replicaof r1 6379, min-replicas-to-write 2]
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
  - { at: 0s, crash: r1 }
