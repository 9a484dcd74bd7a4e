# yaml-language-server: $schema=../../scenario.schema.json
name: no-replica-known
about: >-
  The master has no replica to promote.
topology:
  redis:
    r1: []
  sentinels:
    s1: &sentinel
      - sentinel monitor mymaster 10.0.0.11 6379 2
      - sentinel down-after-milliseconds mymaster 5000
      - sentinel failover-timeout mymaster 10000
    s2: *sentinel
    s3: *sentinel
  wiring:
    addresses: { r1: 10.0.0.11 }
duration: 40s
clients:
  - { name: app, write: 100ms }
timeline:
  - { at: 0s, crash: r1 }
expect:
  - { failover: false }
