# yaml-language-server: $schema=../../scenario.schema.json
name: loading-master
about: >-
  You might expect Sentinel to replace a master that takes a minute to load its data. Sentinel
  accepts -LOADING as a valid reply to PING, so no failover happens however long the load takes.
topology:
  redis:
    r1: [appendonly yes, key-load-delay 1000, loading-process-events-interval-bytes 1024]
    r2: [appendonly yes, replicaof r1 6379]
    r3: [appendonly yes, replicaof r1 6379]
  sentinels:
    s1: &sentinel
      - sentinel resolve-hostnames yes
      - sentinel monitor mymaster r1 6379 2
      - sentinel down-after-milliseconds mymaster 5000
      - sentinel failover-timeout mymaster 10000
    s2: *sentinel
    s3: *sentinel
dataset: { keys: 50000, valueBytes: 100 }
duration: 60s
clients:
  - { name: app, discover: sentinel, write: 20ms }
timeline:
  - { at: 0s, crash: r1 }
  - { at: 1s, start: r1 }
expect:
  - { failover: false }
  - { event: { name: +sdown, message: master, happens: false } }
  - { downtime: { atLeast: 55s, atMost: 58s } }
