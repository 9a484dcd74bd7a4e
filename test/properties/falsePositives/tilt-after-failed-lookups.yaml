# tilt-for-a-reason, seed 222841
name: tilt-after-failed-lookups
topology:
  redis:
    a1:
      - replica-announce-ip a1
      - replica-priority 50
      - min-replicas-to-write 2
      - min-replicas-max-lag 2
      - repl-diskless-sync no
      - dual-channel-replication-enabled yes
      - rdb-del-sync-files yes
    a2:
      - replicaof a1 6379
      - replica-announce-ip a2
      - min-replicas-to-write 2
      - min-replicas-max-lag 2
      - repl-diskless-sync no
      - dual-channel-replication-enabled yes
      - rdb-del-sync-files yes
  sentinels:
    s1:
      - sentinel announce-ip s1
      - sentinel resolve-hostnames yes
      - sentinel announce-hostnames yes
      - sentinel monitor mymaster a1 6379 1
      - sentinel down-after-milliseconds mymaster 3000
      - sentinel failover-timeout mymaster 12000
      - sentinel parallel-syncs mymaster 3
      - sentinel master-reboot-down-after-period mymaster 10000
    s2:
      - sentinel announce-ip s2
      - sentinel resolve-hostnames yes
      - sentinel announce-hostnames yes
      - sentinel monitor mymaster a1 6379 1
      - sentinel down-after-milliseconds mymaster 3000
      - sentinel failover-timeout mymaster 12000
      - sentinel parallel-syncs mymaster 3
      - sentinel master-reboot-down-after-period mymaster 10000
    s3:
      - sentinel announce-ip s3
      - sentinel resolve-hostnames yes
      - sentinel announce-hostnames yes
      - sentinel monitor mymaster a1 6379 1
      - sentinel down-after-milliseconds mymaster 3000
      - sentinel failover-timeout mymaster 12000
      - sentinel parallel-syncs mymaster 3
      - sentinel master-reboot-down-after-period mymaster 10000
    s4:
      - sentinel announce-ip s4
      - sentinel resolve-hostnames yes
      - sentinel announce-hostnames yes
      - sentinel monitor mymaster a1 6379 1
      - sentinel down-after-milliseconds mymaster 3000
      - sentinel failover-timeout mymaster 12000
      - sentinel master-reboot-down-after-period mymaster 10000
    s5:
      - sentinel announce-ip s5
      - sentinel resolve-hostnames yes
      - sentinel announce-hostnames yes
      - sentinel monitor mymaster a1 6379 1
      - sentinel down-after-milliseconds mymaster 3000
      - sentinel failover-timeout mymaster 12000
      - sentinel parallel-syncs mymaster 3
      - sentinel master-reboot-down-after-period mymaster 10000
    s6:
      - sentinel announce-ip s6
      - sentinel resolve-hostnames yes
      - sentinel announce-hostnames yes
      - sentinel monitor mymaster a1 6379 1
      - sentinel down-after-milliseconds mymaster 3000
      - sentinel failover-timeout mymaster 12000
      - sentinel parallel-syncs mymaster 3
      - sentinel master-reboot-down-after-period mymaster 10000
    s7:
      - sentinel announce-ip s7
      - sentinel resolve-hostnames yes
      - sentinel announce-hostnames yes
      - sentinel monitor mymaster a1 6379 1
      - sentinel down-after-milliseconds mymaster 3000
      - sentinel failover-timeout mymaster 12000
      - sentinel parallel-syncs mymaster 3
      - sentinel master-reboot-down-after-period mymaster 10000
    s8:
      - sentinel announce-ip s8
      - sentinel resolve-hostnames yes
      - sentinel announce-hostnames yes
      - sentinel monitor mymaster a1 6379 1
      - sentinel down-after-milliseconds mymaster 3000
      - sentinel failover-timeout mymaster 12000
      - sentinel parallel-syncs mymaster 3
      - sentinel master-reboot-down-after-period mymaster 10000
    s9:
      - sentinel announce-ip s9
      - sentinel resolve-hostnames yes
      - sentinel announce-hostnames yes
      - sentinel monitor mymaster a1 6379 1
      - sentinel down-after-milliseconds mymaster 3000
      - sentinel failover-timeout mymaster 12000
      - sentinel parallel-syncs mymaster 3
      - sentinel master-reboot-down-after-period mymaster 10000
  isRandom: true
  wiring:
    dynamicAddresses:
      default:
        - - a1
        - - a2
        - - s1
        - - s2
        - - s3
        - - s4
        - - s5
        - - s6
        - - s7
        - - s8
        - - s9
  containers:
    - { nodes: [a1, a2, s1, s2, s3, s4, s5, s6, s7, s8, s9], image: valkey:9.0 }
network: { latency: 40ms, jitter: 0s, loss: 0 }
clients:
  - { name: app, discover: sentinel, rediscover: always, write: 200ms }
  - { name: pinned, at: a1, connect: a1, rediscover: always, write: 200ms }
duration: 50s
timeline:
  - { at: 15952ms, isolate: s2, for: 11192ms }
  - { at: 16246ms, cut: [a2, a1], for: 14065ms }
  - { at: 19s, cut-one-way: [[s1, s2, s3, s4, s5, s6, s7, s8, s9], a1], for: 53s }
  - { at: 21s, kill: a1 }
  - { at: 22251316us, kill: s9 }
  - { at: 30s, cut-one-way: [a1, s8], for: 94800ms }
  - { at: 31643316us, start: s9 }
  - { at: 36628ms, start: a1 }
  - { at: 38059164us, power-off: a2 }
  - { at: 49059164us, start: a2 }
