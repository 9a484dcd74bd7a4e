# yaml-language-server: $schema=../../scenario.schema.json
name: stale-connection
about: the master is replaced while its clients can still reach it
topology:
  redis:
    r1: []
    r2: [replicaof r1 6379]
    r3: [replicaof r1 6379]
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
  - { name: app, discover: sentinel, write: 100ms, from: -1s }
  - { name: pinned, connect: r1, write: 100ms }
timeline:
  - { at: 0s, partition: r1, from: [r2, r3, s1, s2, s3], for: 12s }
expect:
  - { failover: true }
  - { refused: { kind: READONLY, client: pinned, atLeast: 1s } }
