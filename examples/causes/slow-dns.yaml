# yaml-language-server: $schema=../../scenario.schema.json
name: slow-dns
about: >-
  The master's name vanishes with it, and each lookup takes 3 s to fail.
topology:
  redis:
    r1: []
    r2: &replica [replicaof r1 6379]
    r3: *replica
  sentinels:
    s1: &sentinel
      - sentinel resolve-hostnames yes
      - sentinel announce-hostnames yes
      - sentinel monitor mymaster r1 6379 2
      - sentinel down-after-milliseconds mymaster 5000
      - sentinel failover-timeout mymaster 10000
    s2: *sentinel
    s3: *sentinel
  wiring:
    addresses: { r1: 10.0.0.11, r2: 10.0.0.12, r3: 10.0.0.13 }
duration: 40s
clients:
  - { name: app, write: 100ms }
timeline:
  - { at: 0s, names: { unresolvable: r1, after: 3s } }
  - { at: 0s, crash: r1 }
expect:
  - { failover: false }
  - { event: +tilt }
