# yaml-language-server: $schema=../../scenario.schema.json
name: partition
about: The master is partitioned together with a client that keeps writing to it.
topology:
  redis:
    r1: &data
      - appendonly yes
      - min-replicas-to-write 1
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
duration: 90s
clients:
  - { name: app, discover: sentinel, write: 20ms }
  - { name: pinned, at: r1, connect: r1, write: 20ms }
timeline:
  - { at: 0s, partition: r1, for: 40s }
expect:
  - { failover: { within: 15s } }
  - { lostWrites: { atLeast: 1 } }
