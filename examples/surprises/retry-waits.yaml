# yaml-language-server: $schema=../../scenario.schema.json
name: retry-waits
about: >-
  You might expect Sentinel to retry a failed failover immediately. It waits twice failover-timeout
  (20 s here, 6 min by default), even if the replicas return 2 s after the attempt.
topology:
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
duration: 40s
clients:
  - { name: app, discover: sentinel, write: 20ms }
timeline:
  - { at: -1s, crash: [r2, r3] }
  - { at: 0s, crash: r1 }
  - { at: 8s, start: [r2, r3] }
expect:
  - { event: -failover-abort-no-good-slave }
  - { downtime: { atLeast: 24s, atMost: 29s } }
  - { failovers: { atLeast: 1, atMost: 1 } }
