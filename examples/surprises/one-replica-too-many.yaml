# yaml-language-server: $schema=../../scenario.schema.json
name: one-replica-too-many
about: >-
  You might expect min-replicas-to-write 2 to make a deployment with two replicas safer. When one
  replica crashes, the master refuses all writes until that replica has restarted and finished a
  full resync, which takes another 5 s.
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
  - { at: 0s, crash: r3 }
  - { at: 20s, start: r3 }
expect:
  - { failover: false }
  - { refused: { kind: NOREPLICAS, atLeast: 23s, atMost: 28s } }
