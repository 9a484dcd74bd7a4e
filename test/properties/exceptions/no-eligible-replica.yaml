name: no-eligible-replica
about: The replicas lost their link too long before the Sentinels marked the master as down.
topology:
  redis:
    r1: []
    r2: [replicaof r1 6379]
    r3: [replicaof r1 6379]
  sentinels:
    s1: &sentinel
      - sentinel resolve-hostnames yes
      - sentinel monitor mymaster r1 6379 2
      - sentinel down-after-milliseconds mymaster 1000
      - sentinel failover-timeout mymaster 3000
    s2: *sentinel
    s3: *sentinel
duration: 105s
clients:
  - { name: app, discover: sentinel, write: 500ms }
timeline:
  - { at: 0s, crash: [r1, s1, s2, s3] }
  - { at: 15s, start: [s1, s2, s3] }
