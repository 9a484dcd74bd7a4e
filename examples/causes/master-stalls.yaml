# yaml-language-server: $schema=../../scenario.schema.json
name: master-stalls
about: >-
  The master stalls three times for 7 s. Too few Sentinels are left to replace it.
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
duration: 40s
clients:
  - { name: app, write: 100ms }
timeline:
  - { at: 0s, crash: [s2, s3] }
  - { at: 1s, pause: r1, for: 7s }
  - { at: 11s, pause: r1, for: 7s }
  - { at: 21s, pause: r1, for: 7s }
expect:
  - { failover: false }
  - { event: -sdown }
