# tilt-for-a-reason, seed 602444
name: clock-jump-during-a-lookup
topology:
  redis:
    a1:
      - replica-announce-ip a1
      - replica-priority 10
      - min-replicas-max-lag 5
      - requirepass secret-1
      - masterauth secret-1
      - repl-timeout 120
      - repl-diskless-sync-delay 1
      - client-output-buffer-limit replica 12582912 0 0
      - auto-aof-rewrite-percentage 20
    a2:
      - replicaof a1 6379
      - replica-announce-ip a2
      - replica-priority 10
      - min-replicas-max-lag 5
      - requirepass secret-1
      - masterauth secret-1
      - repl-timeout 120
      - repl-diskless-sync-delay 1
      - client-output-buffer-limit replica 12582912 0 0
      - auto-aof-rewrite-percentage 20
    a3:
      - replicaof a1 6379
      - replica-announce-ip a3
      - replica-priority 10
      - min-replicas-max-lag 5
      - requirepass secret-1
      - masterauth secret-1
      - replica-announced no
      - repl-timeout 120
      - repl-diskless-sync-delay 1
      - client-output-buffer-limit replica 12582912 0 0
      - auto-aof-rewrite-percentage 20
  sentinels:
    s1:
      - sentinel announce-ip s1
      - sentinel resolve-hostnames yes
      - sentinel announce-hostnames yes
      - sentinel monitor mymaster a1 6379 3
      - sentinel down-after-milliseconds mymaster 100
      - sentinel failover-timeout mymaster 1500
      - sentinel parallel-syncs mymaster 2
      - sentinel auth-pass mymaster secret-1
    s2:
      - sentinel announce-ip s2
      - sentinel resolve-hostnames yes
      - sentinel announce-hostnames yes
      - sentinel monitor mymaster a1 6379 3
      - sentinel down-after-milliseconds mymaster 100
      - sentinel failover-timeout mymaster 1500
      - sentinel parallel-syncs mymaster 2
      - sentinel auth-pass mymaster secret-1
    s3:
      - sentinel announce-ip s3
      - sentinel resolve-hostnames yes
      - sentinel announce-hostnames yes
      - sentinel monitor mymaster a1 6379 3
      - sentinel down-after-milliseconds mymaster 100
      - sentinel failover-timeout mymaster 1500
      - sentinel parallel-syncs mymaster 2
      - sentinel auth-pass mymaster secret-1
  isRandom: true
  wiring:
    dynamicAddresses:
      default:
        - - a1
        - - a2
        - - a3
        - - s1
        - - s2
        - - s3
  containers:
    - { nodes: [a1, a2, a3, s1, s2, s3], image: redis:7.4 }
network:
  {
    latency: 50us,
    jitter: 5us,
    loss: 0.001,
    overrides: [{ between: [a2, a3], latency: 40ms, jitter: 0s, loss: 0 }],
  }
load: 4mb/s
clients:
  - { name: app, discover: sentinel, write: 50ms, password: secret-1 }
  - { name: pinned, at: a1, connect: a1, write: 50ms, password: secret-1 }
duration: 40s
timeline:
  - { at: 4s, kill: a1 }
  - { at: 7003ms, rejoin: s2 }
  - { at: 13525ms, power-off: a1 }
  - { at: 15s, kill: a3 }
  - { at: 15200ms, start: { node: a3, others: 9 } }
  - { at: 17s, kill: a1 }
  - { at: 20s, names: { unresolvable: [s1], after: 800ms }, for: 14s }
  - { at: 26s, clock: { node: s2, by: 4410ms } }
