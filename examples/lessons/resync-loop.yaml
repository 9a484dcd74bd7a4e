# yaml-language-server: $schema=../../scenario.schema.json
name: resync-loop
about: >-
  The writes during a full resync exceed the output buffer limit, so every attempt fails.
topology:
  redis:
    r1: &data
      - client-output-buffer-limit replica 32mb 0 0
      - 'save ""'
    r2: [*data, replicaof r1 6379]
  sentinels:
    s1: &sentinel
      - sentinel resolve-hostnames yes
      - sentinel monitor mymaster r1 6379 2
      - sentinel down-after-milliseconds mymaster 5000
      - sentinel failover-timeout mymaster 10000
    s2: *sentinel
    s3: *sentinel
load: 4mb/s
dataset: { keys: 1000000, valueBytes: 1000 }
network: { bandwidth: 50mb/s }
duration: 60s
clients:
  - { name: app, discover: sentinel, write: 100ms }
timeline:
  - { at: 0s, partition: r2, for: 3s }
  - { at: 0s, command: [r1, CLIENT, KILL, TYPE, replica] }
  - { at: 0s, command: [r2, CLIENT, KILL, TYPE, master] }
expect:
  - { failover: false }
  - { event: replica-buffer-overrun }
