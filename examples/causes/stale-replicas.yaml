# yaml-language-server: $schema=../../scenario.schema.json
name: stale-replicas
about: >-
  A replica is removed and a new one takes its place. The Sentinels keep the old one.
topology:
  redis:
    r1: []
    r2: &replica [replicaof 10.0.0.11 6379]
    r3: *replica
    r4: [replicaof 10.0.0.13 6379]
  sentinels:
    s1: &sentinel
      - sentinel monitor mymaster 10.0.0.11 6379 2
      - sentinel down-after-milliseconds mymaster 5000
      - sentinel failover-timeout mymaster 10000
    s2: *sentinel
    s3: *sentinel
  wiring:
    addresses: { r1: 10.0.0.11, r2: 10.0.0.12, r3: 10.0.0.13, r4: 10.0.0.14 }
duration: 40s
clients:
  - { name: app, write: 100ms }
timeline:
  - { at: 0s, crash: r3 }
  - { at: 1s, command: [r4, REPLICAOF, 10.0.0.11, "6379"] }
expect:
  - { failover: false }
  - { event: { name: +sdown, message: slave } }
