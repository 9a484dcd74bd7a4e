# yaml-language-server: $schema=../../scenario.schema.json
name: discovery
about: s1 discovers the other nodes, and later misses a failover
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
duration: 50s
timeline:
  - { at: 0s, command: [s1, SENTINEL, RESET, mymaster] }
  - { at: 10s, partition: [r1, s1], for: 12s }
expect:
  - { failover: true }
  - { event: { name: +config-update-from, node: s1 } }
