# yaml-language-server: $schema=../../scenario.schema.json
name: overtaken-failover
about: >-
  You might expect Sentinels that can reach each other to agree within seconds. If a second failover
  restores the old master while the first leader still waits for a replica, that leader adopts only
  the new epoch and keeps reporting a different master until the next failover.
topology:
  redis:
    r1: []
    r2: [replicaof r1 6379]
    r3: [replicaof r1 6379, replica-priority 0]
  sentinels:
    s1:
      - sentinel resolve-hostnames yes
      - sentinel monitor mymaster r1 6379 1
      - sentinel down-after-milliseconds mymaster 5000
      - sentinel failover-timeout mymaster 30000
    s2: &later
      - sentinel resolve-hostnames yes
      - sentinel monitor mymaster r1 6379 1
      - sentinel down-after-milliseconds mymaster 5500
      - sentinel failover-timeout mymaster 30000
    s3: *later
duration: 90s
clients:
  - { name: app, discover: [s1], write: 20ms }
timeline:
  - { at: 0s, crash: r1 }
  - { at: 3s, partition: [[r3, s2], [r2]], for: 13s }
  - { at: 7s, start: r1 }
expect:
  - { failovers: { atLeast: 2 } }
  - { downtime: { atLeast: 30s } }
  - { refused: { kind: NOMASTER, atLeast: 25s } }
