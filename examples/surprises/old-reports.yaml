# yaml-language-server: $schema=../../scenario.schema.json
name: old-reports
about: >-
  You might expect quorum 2 to keep one Sentinel from failing over a healthy master. Valkey 9.1.0 still
  counts what its peers reported during the previous outage, so one broken link is enough.
topology:
  server: valkey:9.1.0
  redis:
    r1: &data
      - appendonly yes
    r2: [*data, replicaof r1 6379]
    r3: [*data, replicaof r1 6379]
  sentinels:
    s1: &sentinel
      - sentinel resolve-hostnames yes
      - sentinel monitor mymaster r1 6379 2
      - sentinel down-after-milliseconds mymaster 5000
      - sentinel failover-timeout mymaster 10000
    s2: *sentinel
    s3: *sentinel
duration: 50s
clients:
  - { name: app, discover: sentinel, write: 20ms }
timeline:
  - { at: 0s, pause: [r1, r2, r3], for: 9s }
  - { at: 35s, cut: [[s1], [r1]] }
expect:
  - { failovers: { atLeast: 1 } }
