# writes-resume, seed 801299
name: replica-at-the-address-of-the-master
topology:
  redis:
    a1:
      - repl-backlog-size 16384
      - repl-diskless-sync no
      - appendonly yes
      - repl-timeout 4
      - repl-ping-replica-period 1
      - repl-backlog-ttl 1
      - save ""
    a2:
      - replicaof a1 6379
      - repl-backlog-size 16384
      - repl-diskless-sync no
      - appendonly yes
      - repl-timeout 4
      - repl-ping-replica-period 1
      - repl-backlog-ttl 1
      - save ""
      - auto-aof-rewrite-percentage 0
  sentinels:
    s1: &lines1
      - sentinel resolve-hostnames yes
      - sentinel monitor mymaster a1 6379 2
      - sentinel down-after-milliseconds mymaster 10000
      - sentinel failover-timeout mymaster 3000
      - sentinel parallel-syncs mymaster 2
    s2: *lines1
    s3: *lines1
  isRandom: true
  wiring:
    dynamicAddresses:
      default:
        - - a1
        - - a2
        - - s1
        - - s2
        - - s3
  containers:
    - { nodes: [a1, a2, s1, s2, s3], image: redis:8.8 }
network:
  {
    latency: 50us,
    jitter: 5us,
    loss: 0,
    overrides: [{ between: [a1, s3], latency: 50us, jitter: 0s, loss: 0 }],
  }
dataset: { keys: 1000, valueBytes: 100 }
clients:
  - { name: app, discover: sentinel, write: 200ms, timeout: 3s, subscribe: true }
  - { name: pinned, at: a1, connect: a1, write: 200ms, timeout: 3s }
duration: 190836ms
timeline:
  - { at: 22988ms, kill: a2 }
  - { at: 23678ms, command: [a1, SAVE] }
  - { at: 23939ms, network: { latency: 16050us, jitter: 8025us, loss: 0, between: [a2, [s1, s2, s3]] } }
  - { at: 24836ms, kill: a1 }
  - { at: 27617ms, cut-one-way: [s1, a1] }
  - { at: 43326ms, start: a2 }
  - { at: 48836ms, kill: a1 }
