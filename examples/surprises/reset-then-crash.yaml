# yaml-language-server: $schema=../../scenario.schema.json
name: reset-then-crash
about: >-
  You might expect SENTINEL RESET to be harmless. Sentinel forgets the replicas until the master's
  next INFO, up to 10 s later, so no failover happens if all Sentinels are reset just before the
  master crashes.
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
duration: 40s
clients:
  - { name: app, discover: sentinel, write: 20ms }
timeline:
  - { at: 0s, command: ["@sentinels", SENTINEL, RESET, mymaster] }
  - { at: 10ms, crash: r1 }
expect:
  - { failover: false }
  - { event: +reset-master }
  - { event: { name: +sdown, message: master } }
