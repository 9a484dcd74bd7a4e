# yaml-language-server: $schema=../../scenario.schema.json
name: rdb-version
about: >-
  The upgraded replica is promoted, and the old master cannot load its RDB file.
topology:
  server: { r1: "redis:7.2", r2: "redis:7.4" }
  redis:
    r1: []
    r2: [replicaof 10.0.0.11 6379]
  sentinels:
    s1: &sentinel
      - sentinel monitor mymaster 10.0.0.11 6379 2
      - sentinel down-after-milliseconds mymaster 5000
      - sentinel failover-timeout mymaster 10000
    s2: *sentinel
    s3: *sentinel
  wiring:
    addresses: { r1: 10.0.0.11, r2: 10.0.0.12 }
duration: 45s
clients:
  - { name: app, write: 100ms }
timeline:
  - { at: 0s, crash: r1 }
  - { at: 10s, start: r1 }
expect:
  - { failover: true }
