# yaml-language-server: $schema=../../scenario.schema.json
name: wait
about: >-
  The client waits for one replica after each write. A partition isolates it with the master, and later with
  the master and one replica. Sentinel then promotes the other replica, so confirmed writes are lost.
topology:
  redis:
    r1: []
    r2: [replicaof r1 6379]
    r3: [replicaof r1 6379]
  sentinels:
    s1: &sentinel
      - sentinel resolve-hostnames yes
      - sentinel monitor mymaster r1 6379 2
      - sentinel down-after-milliseconds mymaster 5000
      - sentinel failover-timeout mymaster 10000
    s2: *sentinel
    s3: *sentinel
wait: 1
duration: 45s
clients:
  - { name: app, at: r1, discover: sentinel, write: 100ms }
timeline:
  - { at: 0s, partition: r1, for: 3s }
  - { at: 10s, partition: [r1, r2], for: 12s }
expect:
  - { failover: true }
  - { lostWrites: { atLeast: 100 } }
