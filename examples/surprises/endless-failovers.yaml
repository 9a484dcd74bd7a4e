# yaml-language-server: $schema=../../scenario.schema.json
name: endless-failovers
about: >-
  You might expect a down-after of 200 ms to make one failover fast. With quorum 1, each failover
  can cause the next: a promotion closes the Sentinels' connections, and they reconnect only once a second.
topology:
  redis:
    r1: &data
      - appendonly yes
    r2: [*data, replicaof r1 6379]
    r3: [*data, replicaof r1 6379]
  sentinels:
    s1: &sentinel
      - sentinel resolve-hostnames yes
      - sentinel monitor mymaster r1 6379 1
      - sentinel down-after-milliseconds mymaster 200
      - sentinel failover-timeout mymaster 5000
      - sentinel parallel-syncs mymaster 3
    s2: *sentinel
    s3: *sentinel
duration: 40s
clients:
  - { name: app, discover: sentinel, write: 20ms }
timeline:
  - { at: 0s, crash: r1, for: 2s }
  - { at: 20s, crash: "@master", for: 2s }
expect:
  - { failovers: { atLeast: 3 } }
