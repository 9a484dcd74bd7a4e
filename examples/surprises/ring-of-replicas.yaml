# yaml-language-server: $schema=../../scenario.schema.json
name: ring-of-replicas
about: >-
  You might expect Sentinel to correct any manual REPLICAOF. If a master that has just restarted is
  pointed at a replica that has not reconnected yet, each waits for the other's data and no replica
  is eligible for promotion.
topology:
  redis:
    r1: []
    r2: [replicaof r1 6379]
    r3: [replicaof r1 6379]
  sentinels:
    s1: &sentinel
      - sentinel resolve-hostnames yes
      - sentinel monitor mymaster r1 6379 2
      - sentinel down-after-milliseconds mymaster 2000
      - sentinel failover-timeout mymaster 10000
    s2: *sentinel
    s3: *sentinel
duration: 90s
clients:
  - { name: app, discover: sentinel, write: 20ms }
timeline:
  - { at: 0s, crash: r1 }
  - { at: 50ms, start: r1 }
  - { at: 75ms, command: [r1, REPLICAOF, r2, "6379"] }
expect:
  - { downtime: { atLeast: 89s } }
  - { refused: { kind: NOMASTER, atLeast: 85s } }
