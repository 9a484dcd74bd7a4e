# restart-keeps-the-data, seed 669292
name: power-loss-after-evictions
topology:
  redis:
    a1: &lines1
      - replica-priority 0
      - min-replicas-to-write 1
      - min-replicas-max-lag 5
      - repl-backlog-size 1
      - repl-diskless-sync no
      - appendonly yes
      - client-output-buffer-limit replica 0 2097152 2
      - save ""
      - maxmemory 4194304
      - maxmemory-policy allkeys-lru
    a2:
      - replicaof a1 6379
      - min-replicas-to-write 1
      - min-replicas-max-lag 5
      - repl-backlog-size 1
      - repl-diskless-sync no
      - appendonly yes
      - client-output-buffer-limit replica 0 2097152 2
      - save ""
      - maxmemory 4194304
      - maxmemory-policy allkeys-lru
    a3:
      - replicaof a1 6379
      - replica-priority 1
      - min-replicas-to-write 1
      - min-replicas-max-lag 5
      - repl-backlog-size 1
      - repl-diskless-sync no
      - appendonly yes
      - client-output-buffer-limit replica 0 2097152 2
      - save ""
      - maxmemory 4194304
      - maxmemory-policy allkeys-lru
    b1: *lines1
    b2:
      - replicaof b1 6379
      - min-replicas-to-write 1
      - min-replicas-max-lag 5
      - repl-backlog-size 1
      - repl-diskless-sync no
      - appendonly yes
      - client-output-buffer-limit replica 0 2097152 2
      - save ""
      - maxmemory 4194304
      - maxmemory-policy allkeys-lru
    b3:
      - replicaof b1 6379
      - replica-priority 1
      - min-replicas-to-write 1
      - min-replicas-max-lag 5
      - repl-backlog-size 1
      - repl-diskless-sync no
      - appendonly yes
      - client-output-buffer-limit replica 0 2097152 2
      - save ""
      - maxmemory 4194304
      - maxmemory-policy allkeys-lru
  sentinels:
    s1: &lines2
      - sentinel resolve-hostnames yes
      - sentinel monitor mymaster a1 6379 3
      - sentinel down-after-milliseconds mymaster 2000
      - sentinel failover-timeout mymaster 3000
      - sentinel monitor second b1 6379 3
      - sentinel down-after-milliseconds second 2000
      - sentinel failover-timeout second 3000
    s2: *lines2
    s3: *lines2
    s4: *lines2
    s5: *lines2
  isRandom: true
  hosts:
    box1:
      - a1
      - b1
      - s1
      - s4
    box2:
      - a2
      - b2
      - s2
      - s5
    box3:
      - a3
      - b3
      - s3
network:
  {
    latency: 50us,
    jitter: 5us,
    loss: 0.001,
    overrides: [{ between: [s5, a3], latency: 500us, jitter: 0s, loss: 0.001 }],
  }
dataset: { keys: 104858, valueBytes: 100 }
load: 2mb/s
wait: "2"
compression: "1"
savingSpeed: 4mb/s
loadingSpeed: 4mb/s
clients:
  - { name: app, discover: sentinel, write: 200ms, timeout: 3s, subscribe: true }
  - { name: pinned, at: a1, connect: a1, write: 200ms, timeout: 3s }
duration: 70s
timeline:
  - { at: 26s, power-off: a1 }
  - { at: 52s, start: a1 }
