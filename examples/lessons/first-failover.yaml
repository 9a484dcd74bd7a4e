# yaml-language-server: $schema=../../scenario.schema.json
name: first-failover
about: the master crashes and stays down
topology:
  redis:
    r1: &data [appendonly yes]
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
dataset: { keys: 1000, valueBytes: 100 }
duration: 60s
clients:
  - { name: app, discover: sentinel, write: 20ms }
timeline:
  - { at: 0s, crash: r1 }
expect:
  - { failover: true }
