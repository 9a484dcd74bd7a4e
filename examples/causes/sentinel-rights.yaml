# yaml-language-server: $schema=../../scenario.schema.json
name: sentinel-rights
about: >-
  The ACL user of the Sentinels may not run SLAVEOF, so no replica is promoted.
topology:
  redis:
    r1:
      - &all
        - "user watch on >example &* +@all -slaveof"
    r2: &replica [*all, replicaof 10.0.0.11 6379]
    r3: *replica
  sentinels:
    s1: &sentinel
      - sentinel monitor mymaster 10.0.0.11 6379 2
      - sentinel down-after-milliseconds mymaster 5000
      - sentinel failover-timeout mymaster 10000
      - sentinel auth-user mymaster watch
      - sentinel auth-pass mymaster example
    s2: *sentinel
    s3: *sentinel
  wiring:
    addresses: { r1: 10.0.0.11, r2: 10.0.0.12, r3: 10.0.0.13 }
duration: 40s
clients:
  - { name: app, write: 100ms }
timeline:
  - { at: 0s, crash: r1 }
expect:
  - { failover: false }
