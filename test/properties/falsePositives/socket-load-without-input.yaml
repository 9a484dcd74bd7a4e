# replication-keeps-periods, seed 575411
name: socket-load-without-input
topology:
  redis:
    a1:
      - min-replicas-to-write 1
      - min-replicas-max-lag 5
      - repl-backlog-size 16384
      - repl-diskless-sync no
      - repl-diskless-load swapdb
      - client-output-buffer-limit replica 0 65536 1
      - timeout 5
    a2:
      - replicaof a1 6379
      - min-replicas-to-write 1
      - min-replicas-max-lag 5
      - repl-backlog-size 16384
      - repl-diskless-sync no
      - repl-diskless-load swapdb
      - client-output-buffer-limit replica 0 65536 1
      - timeout 5
    a3:
      - replicaof a1 6379
      - replica-priority 0
      - min-replicas-to-write 1
      - min-replicas-max-lag 5
      - repl-backlog-size 16384
      - repl-diskless-sync no
      - repl-diskless-load swapdb
      - client-output-buffer-limit replica 0 65536 1
      - timeout 5
  sentinels:
    s1: &lines1
      - sentinel resolve-hostnames yes
      - sentinel monitor mymaster a1 6379 1
      - sentinel down-after-milliseconds mymaster 2000
      - sentinel failover-timeout mymaster 1500
    s2: *lines1
    s3: *lines1
  hosts:
    box1:
      - a1
      - a3
      - s2
    box2:
      - a2
      - s1
      - s3
network: { latency: 50us, jitter: 5us, loss: 0 }
dataset: { keys: 104858, valueBytes: 100 }
compression: "1"
savingSpeed: 100mb/s
loadingSpeed: 2mb/s
clients:
  - { name: app, discover: sentinel, rediscover: always, write: 200ms }
  - { name: pinned, at: a1, connect: a1, rediscover: always, write: 200ms }
seed: 575411
duration: 91597ms
timeline:
  - { at: 7101ms, power-off: a1 }
  - { at: 7151ms, start: a1 }
  - { at: 14137007us, power-off: a1 }
  - { at: 16282199us, command: [s3, SENTINEL, SET, mymaster, down-after-milliseconds, "300"] }
  - { at: 24097ms, kill: a1 }
  - { at: 25597ms, start: a1 }
