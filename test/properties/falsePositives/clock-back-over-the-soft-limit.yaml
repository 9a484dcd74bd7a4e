# output-buffer-within-limit, seed 404712
name: clock-back-over-the-soft-limit
about: The clock is set back while a buffer is over its soft limit, whose seconds follow that clock (R-OBUF-1).
topology:
  redis:
    a1:
      - repl-diskless-sync no
      - repl-timeout 8
      - repl-ping-replica-period 1
      - client-output-buffer-limit replica 33554432 8388608 5
      - save ""
    a2: &lines1
      - replicaof a1 6379
      - repl-diskless-sync no
      - repl-timeout 8
      - repl-ping-replica-period 1
      - client-output-buffer-limit replica 33554432 8388608 5
      - save ""
    a3: *lines1
  sentinels:
    s1:
      - sentinel resolve-hostnames yes
      - sentinel monitor mymaster a1 6379 1
      - sentinel down-after-milliseconds mymaster 2000
      - sentinel failover-timeout mymaster 5000
  isRandom: true
network: { latency: 50us, jitter: 0s, loss: 0 }
load: 6mb/s
clients:
  - { name: app, discover: sentinel, write: 200ms }
duration: 26s
timeline:
  - { at: 0s, partition: "@master", for: 26s }
  - { at: 0s, clock: { node: a1, by: -40s }, after: +switch-master }
