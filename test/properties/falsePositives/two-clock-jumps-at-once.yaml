# tilt-for-a-reason, seed 809827
name: two-clock-jumps-at-once
topology:
  redis:
    a1:
      - min-replicas-to-write 2
      - min-replicas-max-lag 5
      - repl-backlog-size 65536
      - requirepass secret-1
      - masterauth secret-1
      - replica-lazy-flush yes
      - repl-timeout 5
      - save ""
      - stop-writes-on-bgsave-error no
      - shutdown-timeout 0
    a2:
      - replicaof a1 6379
      - replica-priority 0
      - min-replicas-to-write 2
      - min-replicas-max-lag 5
      - repl-backlog-size 65536
      - requirepass secret-1
      - masterauth secret-1
      - replica-lazy-flush yes
      - repl-timeout 5
      - save ""
      - stop-writes-on-bgsave-error no
    a3:
      - replicaof a1 6379
      - min-replicas-to-write 2
      - min-replicas-max-lag 5
      - repl-backlog-size 65536
      - requirepass secret-1
      - masterauth secret-1
      - replica-lazy-flush yes
      - repl-timeout 5
      - save ""
      - stop-writes-on-bgsave-error no
  sentinels:
    s1:
      - sentinel resolve-hostnames yes
      - sentinel monitor mymaster a1 6379 1
      - sentinel down-after-milliseconds mymaster 3000
      - sentinel failover-timeout mymaster 12000
      - sentinel auth-pass mymaster secret-1
network: { latency: 40ms, jitter: 0s, loss: 0 }
dataset: { keys: 1000, valueBytes: 100 }
wait: "1"
clients:
  - { name: app, discover: sentinel, write: 200ms, password: secret-1 }
  - { name: pinned, at: a1, connect: a1, write: 200ms, password: secret-1 }
seed: 809827
duration: 291827ms
timeline:
  - { at: 0s, cut: [a2, a1], for: 32079ms }
  - { at: 939ms, network: { latency: 30050us, jitter: 15025us, loss: 0.04, between: [a2, s1] }, for: 24206ms }
  - { at: 2079ms, pause: a1, for: 36748ms }
  - { at: 5888437us, clock: { node: s1, by: -500ms } }
  - { at: 5888437us, clock: { node: s1, by: 1110ms } }
  - { at: 19510ms, pause: a2, for: 15s }
  - { at: 26155ms, kill: a1 }
  - { at: 26655ms, start: a1 }
