# tilt-for-a-reason, seed 738755
# The lookup took 800 ms, so after a jump of -670 ms the clock is still past the last tick.
name: slow-lookup-before-a-clock-jump
topology:
  redis:
    a1:
      - repl-diskless-sync no
      - save ""
  sentinels:
    s1:
      - sentinel resolve-hostnames yes
      - sentinel monitor mymaster a1 6379 1
      - sentinel down-after-milliseconds mymaster 5000
      - sentinel failover-timeout mymaster 5000
network: { latency: 50us, jitter: 0s, loss: 0 }
clients:
  - { name: app, discover: sentinel, write: 200ms }
duration: 23s
timeline:
  - { at: 1s, crash: "@master" }
  - { at: 8s, names: { unresolvable: ["@master"], after: 800ms }, for: 11s }
  - { at: 8s, clock: { node: "@sentinels", by: -670ms }, after: +elected-leader }
