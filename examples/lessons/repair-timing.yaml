# yaml-language-server: $schema=../../scenario.schema.json
name: repair-timing
about: the default timers make every failover slow
topology:
  redis:
    r1: &data [appendonly yes, min-replicas-to-write 0]
    r2: [*data, replicaof r1 6379]
    r3: [*data, replicaof r1 6379]
  sentinels:
    s1: &sentinel
      - sentinel resolve-hostnames yes
      - sentinel monitor mymaster r1 6379 2
      - sentinel down-after-milliseconds mymaster 30000
      - sentinel failover-timeout mymaster 180000
    s2: *sentinel
    s3: *sentinel
  hosts: { host-1: [r1, s1], host-2: [r2, s2], host-3: [r3, s3] }
