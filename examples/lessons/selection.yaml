# yaml-language-server: $schema=../../scenario.schema.json
name: selection
about: the master fails while the replica with the best priority is behind
topology:
  redis:
    r1: []
    r2: [replicaof r1 6379, replica-priority 0]
    r3: [replicaof r1 6379]
    r4: [replicaof r1 6379]
    r5: [replicaof r1 6379, replica-priority 10]
  sentinels:
    s1: &sentinel
      - sentinel resolve-hostnames yes
      - sentinel monitor mymaster r1 6379 2
      - sentinel down-after-milliseconds mymaster 5000
      - sentinel failover-timeout mymaster 10000
    s2: *sentinel
    s3: *sentinel
duration: 35s
clients:
  - { name: app, discover: sentinel, write: 100ms, from: -4s }
timeline:
  - { at: -2s, partition: r5, for: 2500ms }
  - { at: 0s, power-off: r1 }
expect:
  - { master: r5 }
  - { lostWrites: { atLeast: 1 } }
