# The cluster of "Try a cluster". Every server announces its hostname. Otherwise Sentinel would know a demoted
# master under two addresses, and a later failover could make it a replica of itself.
name: sandbox
topology:
  redis:
    r1: [appendonly yes, replica-announce-ip r1]
    r2: [appendonly yes, replica-announce-ip r2, replicaof r1 6379]
    r3: [appendonly yes, replica-announce-ip r3, replicaof r1 6379]
  sentinels:
    s1: &sentinel
      - sentinel resolve-hostnames yes
      - sentinel announce-hostnames yes
      - sentinel monitor mymaster r1 6379 2
      - sentinel down-after-milliseconds mymaster 5000
      - sentinel failover-timeout mymaster 10000
    s2: *sentinel
    s3: *sentinel
clients:
  - { name: app, discover: sentinel, write: 200ms }
