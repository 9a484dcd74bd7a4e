# yaml-language-server: $schema=../../scenario.schema.json
name: old-master-kept-running
about: >-
  The master and a client are partitioned from the other nodes.
topology:
  redis:
    r1: []
    r2: &replica [replicaof 10.0.0.11 6379]
    r3: *replica
  sentinels:
    s1: &sentinel
      - sentinel monitor mymaster 10.0.0.11 6379 2
      - sentinel down-after-milliseconds mymaster 5000
      - sentinel failover-timeout mymaster 10000
    s2: *sentinel
    s3: *sentinel
  wiring:
    addresses: { r1: 10.0.0.11, r2: 10.0.0.12, r3: 10.0.0.13 }
duration: 70s
clients:
  - { name: app, write: 100ms }
timeline:
  - { at: 0s, partition: [[r1, app], [r2, r3, s1, s2, s3]] }
  - { at: 20s, heal: true }
expect:
  - { failover: true }
  - { lostWrites: { atLeast: 150 } }
