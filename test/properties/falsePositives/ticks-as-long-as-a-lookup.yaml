# split-votes-are-rare, seed 286338
name: ticks-as-long-as-a-lookup
about: "A Sentinel that waits for the same slow lookup at every tick sends its PINGs at equal intervals."
topology:
  redis:
    a1:
      - repl-diskless-sync no
      - save ""
    a2:
      - replicaof a1 6379
      - repl-diskless-sync no
      - save ""
  sentinels:
    s1: &lines1
      - sentinel resolve-hostnames yes
      - sentinel monitor mymaster a1 6379 2
      - sentinel down-after-milliseconds mymaster 5000
      - sentinel failover-timeout mymaster 5000
    s2: *lines1
network: { latency: 50us, jitter: 0s, loss: 0 }
clients:
  - { name: app, discover: sentinel, write: 200ms }
duration: 43s
timeline:
  - { at: 0s, cut-one-way: ["@replicas", "@master"] }
  - { at: 4s, command: ["@replicas", SHUTDOWN, NOSAVE, NOW] }
  - { at: 5s, start: a2 }
  - { at: 21s, names: { unresolvable: ["@master"], after: 1200ms } }
