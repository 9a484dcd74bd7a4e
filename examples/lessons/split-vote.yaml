# yaml-language-server: $schema=../../scenario.schema.json
name: split-vote
about: >-
  The master crashes. If all Sentinels start an election at the same time, each votes for itself and none
  gets a majority. Seed 36 shows this.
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
network: { latency: 20ms }
duration: 50s
clients:
  - { name: app, discover: sentinel, write: 50ms }
timeline:
  - { at: 0s, crash: r1 }
expect:
  - { failovers: { atMost: 1 } }
