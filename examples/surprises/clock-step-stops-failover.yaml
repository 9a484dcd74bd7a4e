# yaml-language-server: $schema=../../scenario.schema.json
name: clock-step-stops-failover
about: >-
  You might expect a clock step on a Sentinel's host to affect only its log. A step of more than 2 s
  puts Sentinel into TILT, and it starts no failover for 30 s.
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
  - { at: -1s, clock: { node: [s1, s2, s3], by: 3s } }
  - { at: 0s, crash: r1 }
expect:
  - { event: +tilt }
  - { failover: { within: 40s } }
  - { downtime: { atLeast: 29s, atMost: 36s } }
