# yaml-language-server: $schema=../../scenario.schema.json
name: leader-crash-after-promotion
about: >-
  You might expect another Sentinel to finish the failover when the leader crashes. The others voted
  for the leader and wait twice failover-timeout before they try, so the promoted replica stays
  unused until then.
topology:
  redis:
    r1: &data
      - appendonly yes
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
  - { at: -1s, command: ["@sentinels", SENTINEL, SIMULATE-FAILURE, crash-after-promotion] }
  - { at: 0s, crash: r1 }
  - { at: 10s, command: ["@sentinels", SENTINEL, SIMULATE-FAILURE, help] }
expect:
  - { event: simulated-crash }
  - { downtime: { atLeast: 20s, atMost: 30s } }
  - { failover: true }
