# yaml-language-server: $schema=../../scenario.schema.json
name: new-sentinels-know-nothing
about: >-
  You might expect a new Sentinel to find the replicas and peers of a master that is down. It
  discovers both through the master, so Sentinels that start monitoring a crashed master never fail
  over.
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
duration: 60s
clients:
  - { name: app, discover: sentinel, write: 20ms }
timeline:
  - { at: 0s, crash: r1 }
  - { at: 2s, command: ["@sentinels", SENTINEL, REMOVE, mymaster] }
  - { at: 3s, command: ["@sentinels", SENTINEL, MONITOR, mymaster, r1, 6379, 2] }
expect:
  - { failover: false }
  - { event: { name: +sdown, message: master } }
  - { event: { name: +odown, happens: false } }
