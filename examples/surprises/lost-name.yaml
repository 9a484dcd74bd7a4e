# yaml-language-server: $schema=../../scenario.schema.json
name: lost-name
about: >-
  You might expect hostnames to be safer than IP addresses. A stopped container's hostname does not
  resolve and each lookup blocks Sentinel, so at 2 s per lookup no failover happens.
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
duration: 120s
clients:
  - { name: app, discover: sentinel, write: 20ms }
timeline:
  - { at: 0s, names: { unresolvable: r1, after: 2s } }
  - { at: 0s, crash: r1 }
expect:
  - { event: +tilt }
  - { failover: false }
  - { downtime: { atLeast: 119s } }
