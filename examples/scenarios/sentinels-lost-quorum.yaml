# yaml-language-server: $schema=../../scenario.schema.json
name: sentinels-lost-quorum
about: Two of three Sentinels are down when the master crashes, so no failover happens.
topology:
  redis:
    r1: &data
      - appendonly yes
      - min-replicas-to-write 1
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
duration: 90s
clients:
  - { name: app, discover: sentinel, write: 20ms }
timeline:
  - { at: -1s, crash: [s2, s3] }
  - { at: 0s, crash: r1 }
expect:
  - { failover: false }
  - { event: { name: +sdown, node: s1 } }
  - { event: { name: +odown, happens: false } }
