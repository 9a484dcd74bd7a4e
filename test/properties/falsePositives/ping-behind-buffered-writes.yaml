# replication-keeps-periods, seed 797085
name: ping-behind-buffered-writes
topology:
  server: valkey:8.1
  redis:
    a1:
      - min-replicas-to-write 1
      - min-replicas-max-lag 2
      - repl-backlog-size 65536
      - repl-diskless-sync no
      - repl-timeout 7
      - repl-ping-replica-period 1
      - client-output-buffer-limit replica 0 2097152 2
      - save ""
      - appendfsync always
      - auto-aof-rewrite-min-size 16384
      - key-load-delay 100
    a2:
      - replicaof a1 6379
      - replica-priority 200
      - min-replicas-to-write 1
      - min-replicas-max-lag 2
      - repl-backlog-size 65536
      - repl-diskless-sync no
      - repl-timeout 7
      - repl-ping-replica-period 1
      - client-output-buffer-limit replica 0 2097152 2
      - save ""
      - appendfsync always
      - auto-aof-rewrite-min-size 16384
    a3:
      - replicaof a2 6379
      - min-replicas-to-write 1
      - min-replicas-max-lag 2
      - repl-backlog-size 65536
      - repl-diskless-sync no
      - repl-timeout 7
      - repl-ping-replica-period 1
      - client-output-buffer-limit replica 0 2097152 2
      - save ""
      - appendfsync always
      - auto-aof-rewrite-min-size 16384
  sentinels:
    s1: &lines1
      - sentinel resolve-hostnames yes
      - sentinel monitor mymaster a1 6379 2
      - sentinel down-after-milliseconds mymaster 3000
      - sentinel failover-timeout mymaster 12000
      - sentinel parallel-syncs mymaster 3
    s2: *lines1
  isRandom: true
network: { latency: 50us, jitter: 0s, loss: 0.001 }
dataset: { keys: 1000, valueBytes: 100 }
load: 16kb/s
clients:
  - { name: app, discover: sentinel, write: 200ms, timeout: 250ms, subscribe: true }
duration: 75s
timeline:
  - { at: 8s, network: { latency: 38050us, jitter: 19025us, loss: 0.04 } }
  - { at: 11556ms, kill: a1 }
  - { at: 12s, kill: a1 }
  - { at: 14065ms, rejoin: s2 }
  - { at: 18s, kill: a1 }
  - { at: 21s, start: a1 }
  - { at: 21s, power-off: a1 }
  - { at: 22s, start: a1 }
