# tilt-for-a-reason, seed 540141
name: resume-into-failed-lookups
topology:
  redis:
    a1:
      - replica-announce-ip a1
      - min-replicas-max-lag 1
      - repl-backlog-size 65536
      - repl-ping-replica-period 2
    a2:
      - replicaof a1 6379
      - replica-announce-ip a2
      - min-replicas-max-lag 1
      - repl-backlog-size 65536
      - repl-ping-replica-period 2
    a3:
      - replicaof a1 6379
      - replica-announce-ip a3
      - min-replicas-max-lag 1
      - repl-backlog-size 65536
      - repl-ping-replica-period 2
    a4:
      - replicaof a1 6379
      - replica-announce-ip a4
      - replica-priority 1
      - min-replicas-max-lag 1
      - repl-backlog-size 65536
      - repl-ping-replica-period 2
  sentinels:
    s1:
      - sentinel announce-ip s1
      - sentinel resolve-hostnames yes
      - sentinel announce-hostnames yes
      - sentinel monitor mymaster a1 6379 1
      - sentinel down-after-milliseconds mymaster 400
      - sentinel failover-timeout mymaster 5000
      - sentinel parallel-syncs mymaster 2
      - sentinel master-reboot-down-after-period mymaster 100
    s2:
      - sentinel announce-ip s2
      - sentinel resolve-hostnames yes
      - sentinel announce-hostnames yes
      - sentinel monitor mymaster a1 6379 1
      - sentinel down-after-milliseconds mymaster 400
      - sentinel failover-timeout mymaster 5000
      - sentinel parallel-syncs mymaster 2
      - sentinel master-reboot-down-after-period mymaster 100
    s3:
      - sentinel announce-ip s3
      - sentinel resolve-hostnames yes
      - sentinel announce-hostnames yes
      - sentinel monitor mymaster a1 6379 1
      - sentinel down-after-milliseconds mymaster 400
      - sentinel failover-timeout mymaster 5000
      - sentinel parallel-syncs mymaster 2
      - sentinel master-reboot-down-after-period mymaster 100
  isRandom: true
  wiring:
    dynamicAddresses:
      default:
        - - a1
        - - a2
        - - a3
        - - a4
        - - s1
        - - s2
        - - s3
  containers:
    - { nodes: [a1, a2, a3, a4, s1, s3] }
    - { nodes: [s2], configFile: not-replaceable }
network:
  {
    latency: 50us,
    jitter: 5us,
    loss: 0,
    overrides: [{ between: [a1, a2], latency: 5ms, jitter: 0s, loss: 0.001 }],
  }
dataset: { keys: 1000, valueBytes: 100 }
clients:
  - { name: app, discover: sentinel, write: 200ms }
duration: 52s
timeline:
  - { at: 24207ms, cut: [a2, a1] }
  - { at: 24651ms, disk: { node: a1, full: true }, for: 8423ms }
  - { at: 24651ms, command: [a1, BGREWRITEAOF] }
  - { at: 26892ms, command: [a2, REPLICAOF, a3, "6379"] }
  - { at: 27474ms, kill: a1 }
  - { at: 27956491us, pause: s3, for: 2413ms }
  - { at: 27976333us, cut: [s2, [s1, s3]], for: 200ms }
  - { at: 28343394us, kill: s2 }
  - { at: 32343394us, start: s2 }
  - { at: 51874ms, start: a1 }
