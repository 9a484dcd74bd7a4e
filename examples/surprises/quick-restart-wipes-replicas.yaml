# yaml-language-server: $schema=../../scenario.schema.json
name: quick-restart-wipes-replicas
about: >-
  You might expect the replicas to keep the data when a master without persistence restarts. It
  returns empty before Sentinel marks it as down, and within seconds a full resync empties the
  replicas too.
topology:
  redis:
    r1: &data
      - save ""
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
dataset: { keys: 10000, valueBytes: 100 }
duration: 40s
clients:
  - { name: app, discover: sentinel, write: 20ms }
timeline:
  - { at: 0s, crash: r1 }
  - { at: 1s, start: r1 }
expect:
  - { failover: false }
  - { lostWrites: { atLeast: 90 } }
  - { keys: { node: r2, atMost: 5000 } }
  - { keys: { node: r3, atMost: 5000 } }
