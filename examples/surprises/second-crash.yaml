# yaml-language-server: $schema=../../scenario.schema.json
name: second-crash
about: >-
  You might expect a second failover to be blocked for twice failover-timeout after the first. A
  successful failover clears that delay, so a new master that crashes 12 s after the old one is
  replaced just as quickly.
topology:
  redis:
    r1: &data
      - appendonly yes
    r2: [*data, replicaof r1 6379]
    r3: [*data, replicaof r1 6379]
    r4: [*data, replicaof r1 6379]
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
  - { at: 0s, crash: r1 }
  - { at: 12s, crash: "@master" }
expect:
  - { failovers: { atLeast: 2, atMost: 2 } }
  - { downtime: { atMost: 8s } }
