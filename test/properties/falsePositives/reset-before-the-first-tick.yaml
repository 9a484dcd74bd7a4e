# knows-its-nodes, seed 184319
name: reset-before-the-first-tick
topology:
  redis:
    a1:
      - replica-priority 1
      - min-replicas-max-lag 1
      - repl-diskless-sync no
      - appendonly yes
      - repl-timeout 5
      - hz 3
    a2: &lines1
      - replicaof a1 6379
      - min-replicas-max-lag 1
      - repl-diskless-sync no
      - appendonly yes
      - repl-timeout 5
      - hz 3
    a3: *lines1
  sentinels:
    s1: &lines2
      - sentinel resolve-hostnames yes
      - sentinel monitor mymaster a1 6379 3
      - sentinel down-after-milliseconds mymaster 3000
      - sentinel failover-timeout mymaster 1500
      - sentinel parallel-syncs mymaster 3
      - sentinel master-reboot-down-after-period mymaster 1000
    s2: *lines2
    s3: *lines2
  isRandom: true
  hosts:
    box1:
      - a1
      - s1
    box2:
      - a2
      - s2
    box3:
      - a3
      - s3
network:
  {
    latency: 500us,
    jitter: 50us,
    loss: 0,
    overrides: [{ between: [s3, a2], latency: 500us, jitter: 0s, loss: 0 }],
  }
dataset: { keys: 1000, valueBytes: 100 }
wait: "1"
clients:
  - { name: app, discover: sentinel, write: 200ms, timeout: 250ms, subscribe: true }
  - { name: pinned, at: a1, connect: a1, write: 200ms, timeout: 250ms }
duration: 40s
timeline:
  - { at: 24902ms, isolate: a1 }
  - { at: 27999013us, disk: { node: a1, full: true }, for: 500ms }
  - { at: 27999013us, command: [a1, CONFIG, REWRITE] }
  - { at: 28414187us, stop: s1 }
  - { at: 28984187us, start: s1 }
  - { at: 29s, command: [s1, SENTINEL, RESET, mymaster] }
  - { at: 38830829us, cut-one-way: [s3, a3] }
