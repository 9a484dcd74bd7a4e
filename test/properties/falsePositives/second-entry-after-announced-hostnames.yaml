# convergence, seed 4483
name: second-entry-after-announced-hostnames
topology:
  server: redis:7.2
  redis:
    a1:
      - min-replicas-max-lag 1
      - repl-backlog-size 16384
      - repl-diskless-sync no
      - appendonly yes
      - requirepass secret-1
      - masterauth secret-1
      - save ""
      - maxmemory-policy allkeys-lru
    a2:
      - replicaof a1 6379
      - min-replicas-max-lag 1
      - repl-backlog-size 16384
      - repl-diskless-sync no
      - appendonly yes
      - requirepass secret-1
      - masterauth secret-1
      - save ""
      - maxmemory-policy allkeys-lru
    a3:
      - replicaof a1 6379
      - replica-priority 1
      - min-replicas-max-lag 1
      - repl-backlog-size 16384
      - repl-diskless-sync no
      - appendonly yes
      - requirepass secret-1
      - masterauth secret-1
      - save ""
      - maxmemory-policy allkeys-lru
  sentinels:
    s1: &lines1
      - sentinel resolve-hostnames yes
      - sentinel monitor mymaster a1 6379 2
      - sentinel down-after-milliseconds mymaster 1000
      - sentinel failover-timeout mymaster 3000
      - sentinel parallel-syncs mymaster 2
      - sentinel auth-pass mymaster secret-1
    s2: *lines1
    s3: *lines1
  isRandom: true
network:
  {
    latency: 5ms,
    jitter: 0s,
    loss: 0,
    overrides: [{ between: [a2, s1], latency: 5ms, jitter: 500us, loss: 0 }],
  }
dataset: { keys: 104858, valueBytes: 100 }
compression: "1"
savingSpeed: 4mb/s
loadingSpeed: 1mb/s
clients:
  - { name: app, discover: sentinel, write: 200ms, timeout: 250ms, subscribe: true, password: secret-1 }
duration: 246086ms
timeline:
  - { at: 1207ms, command: [a1, FAILOVER, TO, a2, "6379", FORCE, TIMEOUT, "10664"] }
  - { at: 17086ms, command: [s2, SENTINEL, CONFIG, SET, announce-hostnames, yes] }
  - { at: 36086ms, command: [s2, SENTINEL, CONFIG, SET, announce-hostnames, no] }
