# role-change-completes, seed 2
name: handover-without-waiting
topology:
  server: valkey:9.0
  redis:
    r1: []
    r2: [replicaof r1 6379]
  sentinels:
    s1: &sentinel
      - sentinel resolve-hostnames yes
      - sentinel monitor mymaster r1 6379 2
      - sentinel down-after-milliseconds mymaster 5000
    s2: *sentinel
    s3: *sentinel
clients: []
duration: 10s
timeline:
  - { at: 2s, command: [s1, SENTINEL, FAILOVER, mymaster, COORDINATED] }
