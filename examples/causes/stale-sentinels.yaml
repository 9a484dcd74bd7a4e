# yaml-language-server: $schema=../../scenario.schema.json
name: stale-sentinels
about: >-
  Three Sentinels from an earlier deployment are still known, so a leader needs four votes.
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
      - sentinel known-sentinel mymaster 10.0.9.1 26379 aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa
      - sentinel known-sentinel mymaster 10.0.9.2 26379 bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb
      - sentinel known-sentinel mymaster 10.0.9.3 26379 cccccccccccccccccccccccccccccccccccccccc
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
