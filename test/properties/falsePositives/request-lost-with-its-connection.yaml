# lone-candidate-elected, seed 645234
name: request-lost-with-its-connection
topology:
  redis:
    a1:
      - min-replicas-max-lag 5
      - appendonly yes
      - repl-diskless-load on-empty-db
    a2:
      - replicaof a1 6379
      - min-replicas-max-lag 5
      - appendonly yes
      - repl-diskless-load on-empty-db
    a3:
      - replicaof a1 6379
      - min-replicas-max-lag 5
      - appendonly yes
      - repl-diskless-sync-max-replicas 1
      - repl-diskless-load on-empty-db
  sentinels:
    s1: &lines1
      - sentinel resolve-hostnames yes
      - sentinel monitor mymaster a1 6379 2
      - sentinel down-after-milliseconds mymaster 5000
      - sentinel failover-timeout mymaster 1500
      - sentinel parallel-syncs mymaster 3
    s2: *lines1
  isRandom: true
network: { latency: 5ms, jitter: 500us, loss: 0 }
load: 16kb/s
clients:
  - { name: app, discover: [s2], write: 200ms }
duration: 15s
timeline:
  - { at: 9215ms, kill: a1 }
  - { at: 14227435us, command: [a3, BGSAVE] }
  - { at: 14369370us, command: [s2, CLIENT, KILL, TYPE, normal] }
