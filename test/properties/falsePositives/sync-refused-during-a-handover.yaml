# commands-fit-the-role, seed 990346
name: sync-refused-during-a-handover
topology:
  server: valkey:8.0
  redis:
    a1:
      - replica-announce-ip a1
      - replica-priority 10
      - min-replicas-to-write 1
      - min-replicas-max-lag 2
      - appendonly yes
      - dual-channel-replication-enabled yes
      - save ""
      - shutdown-timeout 0
    a2:
      - replicaof a1 6379
      - replica-announce-ip a2
      - replica-priority 10
      - min-replicas-to-write 1
      - min-replicas-max-lag 2
      - appendonly yes
      - dual-channel-replication-enabled yes
      - save ""
      - shutdown-timeout 0
    a3:
      - replicaof a1 6379
      - replica-announce-ip a3
      - replica-priority 10
      - min-replicas-to-write 1
      - min-replicas-max-lag 2
      - appendonly yes
      - dual-channel-replication-enabled yes
      - save ""
      - shutdown-timeout 0
    b1:
      - replica-announce-ip b1
      - replica-priority 10
      - min-replicas-to-write 1
      - min-replicas-max-lag 2
      - appendonly yes
      - dual-channel-replication-enabled yes
      - save ""
      - shutdown-timeout 0
    b2:
      - replicaof b1 6379
      - replica-announce-ip b2
      - replica-priority 10
      - min-replicas-to-write 1
      - min-replicas-max-lag 2
      - appendonly yes
      - dual-channel-replication-enabled yes
      - save ""
      - shutdown-timeout 0
    b3:
      - replicaof b1 6379
      - replica-announce-ip b3
      - replica-priority 10
      - min-replicas-to-write 1
      - min-replicas-max-lag 2
      - appendonly yes
      - dual-channel-replication-enabled yes
      - save ""
      - shutdown-timeout 0
  sentinels:
    s1:
      - sentinel announce-ip s1
      - sentinel resolve-hostnames yes
      - sentinel announce-hostnames yes
      - sentinel monitor mymaster a1 6379 3
      - sentinel down-after-milliseconds mymaster 1000
      - sentinel failover-timeout mymaster 20000
      - sentinel parallel-syncs mymaster 3
      - sentinel monitor second b1 6379 3
      - sentinel down-after-milliseconds second 1000
      - sentinel failover-timeout second 20000
      - sentinel parallel-syncs second 3
    s2:
      - sentinel announce-ip s2
      - sentinel resolve-hostnames yes
      - sentinel announce-hostnames yes
      - sentinel monitor mymaster a1 6379 3
      - sentinel down-after-milliseconds mymaster 1000
      - sentinel failover-timeout mymaster 20000
      - sentinel parallel-syncs mymaster 3
      - sentinel monitor second b1 6379 3
      - sentinel down-after-milliseconds second 1000
      - sentinel failover-timeout second 20000
      - sentinel parallel-syncs second 3
    s3:
      - sentinel announce-ip s3
      - sentinel resolve-hostnames yes
      - sentinel announce-hostnames yes
      - sentinel monitor mymaster a1 6379 3
      - sentinel down-after-milliseconds mymaster 1000
      - sentinel failover-timeout mymaster 20000
      - sentinel parallel-syncs mymaster 3
      - sentinel monitor second b1 6379 3
      - sentinel down-after-milliseconds second 1000
      - sentinel failover-timeout second 20000
      - sentinel parallel-syncs second 3
  isRandom: true
network: { latency: 50us, jitter: 5us, loss: 0.001 }
dataset: { keys: 100000, valueBytes: 100 }
wait: "2"
clients:
  - { name: app, discover: [s3], write: 200ms, timeout: 250ms }
duration: 375s
timeline:
  - { at: 4s, command: [a1, BGSAVE] }
  - { at: 4560ms, command: [[s1, s2, s3], SENTINEL, SET, mymaster, quorum, "3"] }
  - { at: 4560ms, command: [[s1, s2, s3], SENTINEL, SET, mymaster, quorum, "1"] }
  - { at: 5s, kill: a1 }
  - { at: 5s, restore: { node: a1, backup: 0 } }
  - { at: 5s, pause: a1, for: 2384ms }
  - { at: 5527ms, start: a1 }
  - { at: 11s, command: [a2, DEBUG, SLEEP, "8"] }
  - { at: 16s, command: ["@master", FAILOVER, TIMEOUT, "13048"] }
  - { at: 28s, cut: [a1, a3], for: 9s }
  - { at: 30s, disk: { node: a2, full: true }, for: 7s }
  - { at: 48s, start: a2 }
  - { at: 49s, command: [[s1, s2, s3], SENTINEL, SET, mymaster, quorum, "3"] }
