# yaml-language-server: $schema=../../scenario.schema.json
name: replicas-outdated
about: >-
  The replicas are partitioned from the master for more than ten times down-after-milliseconds
  before it crashes.
topology:
  redis:
    r1:
      - &all
        - repl-timeout 15
    r2: &replica [*all, replicaof 10.0.0.11 6379]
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
duration: 95s
clients:
  - { name: app, write: 1s }
timeline:
  - { at: 0s, partition: [[r1], [r2, r3]] }
  - { at: 75s, crash: r1 }
expect:
  - { failover: false }
