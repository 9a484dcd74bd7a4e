# yaml-language-server: $schema=../../scenario.schema.json
name: leader-announces-last
about: >-
  You might expect the failover leader to publish +switch-master first. It publishes last, because
  it waits for the other replicas while its peers switch as soon as they receive its hello message.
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
  - { at: 0s, crash: r1 }
expect:
  - { failover: { within: 10s } }
  - elapsed:
      from: { event: +switch-master, node: "@voters" }
      to: { event: +switch-master, node: "@leader" }
      atLeast: 0.9s
