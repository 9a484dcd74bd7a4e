# convergence, seed 273867
name: entry-at-a-reused-address
topology:
  isRandom: true
  redis:
    a1:
      - replica-announce-ip a1
      - replica-priority 10
      - repl-diskless-sync no
      - appendonly yes
      - repl-timeout 7
      - repl-ping-replica-period 1
      - repl-backlog-ttl 1
      - save ""
      - maxmemory 33554432
    a2:
      - replicaof a1 6379
      - replica-announce-ip a2
      - replica-priority 10
      - repl-diskless-sync no
      - appendonly yes
      - repl-timeout 7
      - repl-ping-replica-period 1
      - repl-backlog-ttl 1
      - save ""
      - maxmemory 33554432
    a3:
      - replicaof a1 6379
      - replica-announce-ip a3
      - replica-priority 10
      - repl-diskless-sync no
      - appendonly yes
      - repl-timeout 7
      - repl-ping-replica-period 1
      - repl-backlog-ttl 1
      - save ""
      - maxmemory 33554432
    a4:
      - replicaof a1 6379
      - replica-announce-ip a4
      - replica-priority 10
      - repl-diskless-sync no
      - appendonly yes
      - repl-timeout 7
      - repl-ping-replica-period 1
      - repl-backlog-ttl 1
      - save ""
      - maxmemory 33554432
  sentinels:
    s1:
      - sentinel announce-ip s1
      - sentinel resolve-hostnames yes
      - sentinel announce-hostnames yes
      - sentinel monitor mymaster a1 6379 3
      - sentinel down-after-milliseconds mymaster 3000
      - sentinel failover-timeout mymaster 1500
    s2:
      - sentinel announce-ip s2
      - sentinel resolve-hostnames yes
      - sentinel announce-hostnames yes
      - sentinel monitor mymaster a1 6379 3
      - sentinel down-after-milliseconds mymaster 3000
      - sentinel failover-timeout mymaster 1500
    s3:
      - sentinel announce-ip s3
      - sentinel resolve-hostnames yes
      - sentinel announce-hostnames yes
      - sentinel monitor mymaster a1 6379 3
      - sentinel down-after-milliseconds mymaster 3000
      - sentinel failover-timeout mymaster 1500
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
    - { nodes: [a1, a2, a3, a4, s1, s2, s3], image: redis:8.2 }
network:
  {
    latency: 40ms,
    jitter: 0s,
    loss: 0,
    overrides: [{ between: [a1, s2], latency: 50us, jitter: 0s, loss: 0 }],
  }
clients:
  - { name: app, discover: sentinel, write: 200ms, timeout: 250ms }
  - { name: pinned, at: a1, connect: a1, write: 200ms, timeout: 250ms }
seed: 273867
duration: 170263ms
timeline:
  - { at: 12718ms, stop: a1 }
  - { at: 16786651us, stop: s3 }
  - { at: 16850651us, start: s3 }
  - { at: 18754651us, stop: a3 }
  - { at: 18973651us, start: a3 }
  - { at: 25791ms, cut: [s1, a2], for: 2688ms }
  - { at: 47263ms, start: a1 }
  - { at: 58263ms, start: [a1, s3, a3] }
