# yaml-language-server: $schema=../../scenario.schema.json
name: stale-server-promoted
about: >-
  The replicas are down for 20 s, and return only after the master has crashed.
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
duration: 60s
clients:
  - { name: app, write: 100ms }
timeline:
  - { at: 0s, shutdown: [r2, r3] }
  - { at: 20s, crash: r1 }
  - { at: 22s, start: [r2, r3] }
expect:
  - { failover: true }
  - { lostWrites: { atLeast: 150 } }
