# yaml-language-server: $schema=../../scenario.schema.json
name: quick-restart-stops-writes
about: >-
  You might expect a master that restarts within 1 s to cause 1 s of write downtime. A restart with
  AOF loses the replication ID, so min-replicas-to-write refuses writes while the replicas wait
  repl-diskless-sync-delay for a full resync.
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
  - { at: 1s, start: r1 }
expect:
  - { failover: false }
  - { lostWrites: { atMost: 0 } }
  - { downtime: { atLeast: 5s, atMost: 9s } }
  - { event: { name: full-resync-done, node: r2 } }
  - { event: { name: full-resync-done, node: r3 } }
