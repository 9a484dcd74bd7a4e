# yaml-language-server: $schema=../../scenario.schema.json
name: replication-cycle
about: >-
  A script points the restarted master at one of its replicas.
topology:
  redis:
    r1: []
    r2: &replica [replicaof 10.0.0.11 6379]
  sentinels:
    s1: &sentinel
      - sentinel monitor mymaster 10.0.0.11 6379 2
      - sentinel down-after-milliseconds mymaster 5000
      - sentinel failover-timeout mymaster 10000
    s2: *sentinel
    s3: *sentinel
  wiring:
    addresses: { r1: 10.0.0.11, r2: 10.0.0.12 }
duration: 20s
clients:
  - { name: app, write: 100ms }
timeline:
  - { at: 0s, crash: r1 }
  - { at: 50ms, start: r1 }
  - { at: 75ms, command: [r1, REPLICAOF, 10.0.0.12, "6379"] }
expect:
  - { downtime: { atLeast: 15s } }
