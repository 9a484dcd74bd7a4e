# yaml-language-server: $schema=../../scenario.schema.json
name: priority-before-data
about: >-
  You might expect Sentinel to promote the replica with the most data. It compares replica-priority
  before the offset, so a replica that is seconds behind is promoted and the other discards its
  newer writes.
topology:
  redis:
    r1: &data
      - appendonly yes
    r2: [*data, replicaof r1 6379]
    r3: [*data, replicaof r1 6379, replica-priority 10]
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
  - { name: app, discover: sentinel, write: 20ms, from: -6s }
timeline:
  - { at: -4s, partition: r3, for: 4500ms }
  - { at: 0s, power-off: r1 }
expect:
  - { failover: { within: 10s } }
  - { master: r3 }
  - { lostWrites: { atLeast: 190, atMost: 210 } }
  - { event: { name: full-resync-done, node: r2 } }
