# yaml-language-server: $schema=../../scenario.schema.json
name: wrong-announced-address
about: >-
  The replicas announce a port on which they do not listen, as happens with published ports.
topology:
  redis:
    r1: []
    r2: &replica [replicaof 10.0.0.11 6379, replica-announce-port 7000]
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
  - { at: 0s, crash: r1 }
expect:
  - { failover: false }
