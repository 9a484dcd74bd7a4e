# yaml-language-server: $schema=../../scenario.schema.json
name: no-sentinel
about: >-
  A master with replicas and no Sentinel stays down.
topology:
  redis:
    r1: []
    r2: &replica [replicaof 10.0.0.11 6379]
    r3: *replica
  sentinels: {}
  wiring:
    addresses: { r1: 10.0.0.11, r2: 10.0.0.12, r3: 10.0.0.13 }
duration: 10s
clients:
  - { name: app, connect: r1, write: 100ms }
timeline:
  - { at: 0s, crash: r1 }
expect:
  - { failover: false }
