# yaml-language-server: $schema=../../scenario.schema.json
name: replica-kill
about: A replica crashes. The Sentinels mark it as down, and no failover happens.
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
  - { at: 0s, crash: r3 }
  - { at: 30s, start: r3 }
expect:
  - { failover: false }
  - { event: +sdown }
  - { master: r1 }
  - { lostWrites: { atMost: 0 } }
