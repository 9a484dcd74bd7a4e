# yaml-language-server: $schema=../../scenario.schema.json
name: swapdb-stops-the-aof
about: >-
  You might expect a replica with appendonly yes to keep every write. If a load with swapdb fails
  and a partial resync follows, Redis never turns the AOF on again.
topology:
  redis:
    r1: &data
      - appendonly yes
      - rdbcompression no
      - repl-diskless-sync-delay 0
    r2: [*data, replicaof r1 6379, repl-diskless-load swapdb]
    r3: [*data, replicaof r1 6379]
  sentinels:
    s1: &sentinel
      - sentinel resolve-hostnames yes
      - sentinel monitor mymaster r1 6379 2
      - sentinel down-after-milliseconds mymaster 5000
      - sentinel failover-timeout mymaster 10000
    s2: *sentinel
    s3: *sentinel
dataset: { keys: 30000, valueBytes: 1000 }
duration: 30s
clients:
  - { name: app, discover: sentinel, write: 20ms }
timeline:
  - { at: 0s, command: [r2, CONFIG, SET, key-load-delay, 200] }
  - { at: 0s, command: [r3, REPLICAOF, "NO", ONE] }
  - { at: 1s, command: [r2, REPLICAOF, r3, 6379] }
  - { at: 3s, crash: r3 }
  - { at: 10s, command: [r2, CONFIG, SET, key-load-delay, 0] }
  - { at: 10s, command: [r2, REPLICAOF, r1, 6379] }
  - { at: 25s, crash: r2 }
  - { at: 25s, cut: [[r2], [r1]] }
  - { at: 26s, start: r2 }
expect:
  - { event: { name: partial-resync, node: r2 } }
  - { keys: { node: r2, atMost: 30500 } }
