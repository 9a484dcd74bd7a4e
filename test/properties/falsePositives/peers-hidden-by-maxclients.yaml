# one-leader-an-epoch, seed 410727
name: peers-hidden-by-maxclients
topology:
  redis:
    a1:
      - min-replicas-max-lag 1
      - appendonly yes
      - repl-ping-replica-period 1
      - client-output-buffer-limit replica 33554432 8388608 5
      - save ""
      - maxclients 12
    a2:
      - replicaof a1 6379
      - replica-priority 50
      - min-replicas-max-lag 1
      - appendonly yes
      - repl-ping-replica-period 1
      - repl-diskless-load swapdb
      - client-output-buffer-limit replica 33554432 8388608 5
      - save ""
      - maxclients 12
    a3:
      - replicaof a2 6379
      - min-replicas-max-lag 1
      - appendonly yes
      - repl-ping-replica-period 1
      - client-output-buffer-limit replica 33554432 8388608 5
      - save ""
      - maxclients 12
  sentinels:
    s1: &lines1
      - sentinel resolve-hostnames yes
      - sentinel monitor mymaster a1 6379 1
      - sentinel down-after-milliseconds mymaster 3000
      - sentinel failover-timeout mymaster 5000
      - sentinel parallel-syncs mymaster 2
    s2: *lines1
    s3: *lines1
    s4: *lines1
    s5: *lines1
    s6: *lines1
    s7: *lines1
    s8: *lines1
  isRandom: true
  hosts:
    box1:
      - a1
      - s1
      - s4
      - s7
    box2:
      - a2
      - s2
      - s5
      - s8
    box3:
      - a3
      - s3
      - s6
network: { latency: 5ms, jitter: 500us, loss: 0 }
dataset: { keys: 1000, valueBytes: 100 }
load: 4mb/s
clients:
  - { name: app, discover: sentinel, write: 200ms, timeout: 3s, subscribe: true }
duration: 30s
timeline:
  - { at: 2s, kill: a1 }
  - { at: 5178432us, pause: s2, for: 11s }
  - { at: 22858ms, command: [a2, CLIENT, PAUSE, "5000"] }
