# yaml-language-server: $schema=../../scenario.schema.json
name: sentinels-start-late
about: >-
  You might expect Sentinels that start after the master has crashed to fail over promptly. They
  know the replicas from their files, but a replica that has been disconnected for over 10 times
  down-after-milliseconds is not eligible, so every attempt fails.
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
duration: 100s
clients:
  - { name: app, discover: sentinel, write: 20ms }
timeline:
  - { at: -1s, crash: [s1, s2, s3] }
  - { at: 0s, crash: r1 }
  - { at: 60s, start: [s1, s2, s3] }
expect:
  - { failover: false }
  - { event: +odown }
  - { event: -failover-abort-no-good-slave }
