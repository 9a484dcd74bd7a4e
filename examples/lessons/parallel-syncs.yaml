# yaml-language-server: $schema=../../scenario.schema.json
name: parallel-syncs
about: >-
  After a promotion, the leader points the other replicas at the new master. parallel-syncs limits how many
  of them it reconfigures at a time.
topology:
  redis:
    r1: &data
      - appendonly yes
      - repl-backlog-size 16kb
    r2: [*data, replicaof r1 6379, replica-priority 10]
    r3: [*data, replicaof r1 6379]
    r4: [*data, replicaof r1 6379]
    r5: [*data, replicaof r1 6379]
  sentinels:
    s1: &sentinel
      - sentinel resolve-hostnames yes
      - sentinel monitor mymaster r1 6379 2
      - sentinel down-after-milliseconds mymaster 5000
      - sentinel failover-timeout mymaster 60000
      - sentinel parallel-syncs mymaster 1
    s2: *sentinel
    s3: *sentinel
dataset: { keys: 20000, valueBytes: 1000 }
duration: 60s
clients:
  - { name: app, discover: sentinel, write: 20ms }
timeline:
  - { at: 0s, crash: r1 }
expect:
  - { failover: { within: 10s } }
