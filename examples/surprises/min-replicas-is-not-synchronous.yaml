# yaml-language-server: $schema=../../scenario.schema.json
name: min-replicas-is-not-synchronous
about: >-
  You might expect min-replicas-to-write 2 to put every acknowledged write on both replicas. The
  master only checks the age of their last acknowledgements, so the writes that it accepts in a
  partition just before its host goes down are lost.
topology:
  redis:
    r1: &data
      - appendonly yes
      - min-replicas-to-write 2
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
  - { at: -500ms, partition: [[r1], [r2, r3]] }
  - { at: 0s, power-off: r1 }
expect:
  - { failover: { within: 10s } }
  - { lostWrites: { atLeast: 15, atMost: 30 } }
