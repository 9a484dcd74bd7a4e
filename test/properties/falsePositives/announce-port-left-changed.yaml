# convergence, seed 612788
name: announce-port-left-changed
topology:
  redis:
    a1:
      - replica-announce-ip a1
      - min-replicas-to-write 1
      - repl-backlog-size 65536
      - save ""
    a2:
      - replicaof a1 6379
      - replica-announce-ip a2
      - min-replicas-to-write 1
      - repl-backlog-size 65536
      - repl-backlog-ttl 5
      - save ""
  sentinels:
    s1:
      - sentinel announce-ip s1
      - sentinel resolve-hostnames yes
      - sentinel announce-hostnames yes
      - sentinel monitor mymaster a1 6379 2
      - sentinel down-after-milliseconds mymaster 1000
      - sentinel failover-timeout mymaster 3000
    s2:
      - sentinel announce-ip s2
      - sentinel resolve-hostnames yes
      - sentinel announce-hostnames yes
      - sentinel monitor mymaster a1 6379 2
      - sentinel down-after-milliseconds mymaster 1000
      - sentinel failover-timeout mymaster 3000
    s3:
      - sentinel announce-ip s3
      - sentinel resolve-hostnames yes
      - sentinel announce-hostnames yes
      - sentinel monitor mymaster a1 6379 2
      - sentinel down-after-milliseconds mymaster 1000
      - sentinel failover-timeout mymaster 3000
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
    - { nodes: [a1, a2, s1, s2, s3] }
network: { latency: 50us, jitter: 0s, loss: 0 }
dataset: { keys: 100000, valueBytes: 100 }
wait: "1"
clients:
  - { name: app, discover: [s3], rediscover: always, write: 200ms, timeout: 3s }
  - { name: pinned, at: a1, connect: a1, rediscover: always, write: 200ms, timeout: 3s }
duration: 188404ms
timeline:
  - { at: 1559ms, command: [a1, REPLICAOF, a2, "6379"] }
  - { at: 5584ms, command: [s2, SENTINEL, CONFIG, SET, announce-port, "26479"] }
  - { at: 7990ms, command: [s2, SENTINEL, SET, mymaster, parallel-syncs, "10"] }
  - { at: 20s, names: { unresolvable: [a1], after: 1200ms }, for: 17404ms }
  - { at: 21418ms, kill: a1 }
  - { at: 21747ms, start: a1 }
  - { at: 25s, kill: s2 }
  - { at: 26584ms, command: [s2, SENTINEL, CONFIG, SET, announce-port, "0"] }
  - { at: 34214ms, start: { node: s2, others: 9 } }
