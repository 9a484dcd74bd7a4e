# yaml-language-server: $schema=../../scenario.schema.json
name: clean-shutdown
about: >-
  You might expect a clean shutdown of the master to trigger an immediate failover. Redis waits for
  its replicas and loses no writes, but Sentinel still waits for down-after-milliseconds, as after a
  crash.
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
  - { at: 0s, shutdown: r1 }
expect:
  - { failover: { within: 9s } }
  - { downtime: { atLeast: 5s, atMost: 8s } }
  - { lostWrites: { atMost: 0 } }
