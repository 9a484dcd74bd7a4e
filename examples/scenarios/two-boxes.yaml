# yaml-language-server: $schema=../../scenario.schema.json
name: two-boxes
about: A network partition separates two data centres. The larger one keeps the master, and the smaller one cannot fail over.
topology:
  redis:
    r1: &data
      - appendonly yes
      - min-replicas-to-write 1
      - min-replicas-max-lag 3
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
  sites:
    east: [r1, r2, s1, s2]
    west: [r3, s3]
network:
  latency: 50us
  pairs:
    - { between: [[east], [west]], latency: 5ms, jitter: 500us }
duration: 90s
clients:
  - { name: app, discover: sentinel, write: 20ms }
timeline:
  - { at: 0s, partition: [[east], [west]], for: 45s }
expect:
  - { failover: false }
  - { master: r1 }
  - { event: { name: +sdown, node: s3 } }
