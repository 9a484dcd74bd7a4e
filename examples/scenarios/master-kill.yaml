# yaml-language-server: $schema=../../scenario.schema.json
name: master-kill
about: The master crashes and restarts 30 s later. The client finds the new master through Sentinel.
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
dataset: { keys: 1000, valueBytes: 100 }
duration: 70s
clients:
  - { name: app, discover: sentinel, write: 20ms }
timeline:
  - { at: 0s, crash: r1 }
  - { at: 30s, start: r1 }
expect:
  - { failover: { within: 10s } }
  - { event: +switch-master }
