# yaml-language-server: $schema=../../scenario.schema.json
name: sentinel-stalled
about: >-
  The Sentinels are paused for 3 s just before the master crashes, which delays the failover by 30
  s.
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
duration: 30s
clients:
  - { name: app, write: 100ms }
timeline:
  - { at: 0s, pause: "@sentinels", for: 3s }
  - { at: 4s, crash: r1 }
expect:
  - { failover: false }
  - { event: +tilt }
