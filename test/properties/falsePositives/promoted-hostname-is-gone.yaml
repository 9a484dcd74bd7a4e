# convergence writes-resume, seed 730624
name: promoted-hostname-is-gone
about: The leader cannot finish its failover, because the hostname of the promoted replica no longer resolves.
topology:
  redis:
    a1:
      - replica-announce-ip a1
      - repl-diskless-sync no
      - save ""
    a2:
      - replicaof a1 6379
      - replica-announce-ip a2
      - repl-diskless-sync no
      - save ""
    a3:
      - replicaof a1 6379
      - replica-announce-ip a3
      - repl-diskless-sync no
      - save ""
  sentinels:
    s1:
      - sentinel announce-ip s1
      - sentinel resolve-hostnames yes
      - sentinel announce-hostnames yes
      - sentinel monitor mymaster a1 6379 2
      - sentinel down-after-milliseconds mymaster 5000
      - sentinel failover-timeout mymaster 5000
    s2:
      - sentinel announce-ip s2
      - sentinel resolve-hostnames yes
      - sentinel announce-hostnames yes
      - sentinel monitor mymaster a1 6379 2
      - sentinel down-after-milliseconds mymaster 5000
      - sentinel failover-timeout mymaster 5000
  isRandom: true
  wiring:
    dynamicAddresses:
      default:
        - - a1
        - - a2
        - - a3
        - - s1
        - - s2
  containers:
    - { nodes: [a1, a2, a3, s1, s2] }
network: { latency: 50us, jitter: 0s, loss: 0 }
clients:
  - { name: app, discover: sentinel, write: 200ms }
duration: 187175ms
timeline:
  - { at: 0s, isolate: "@master" }
  - { at: 6s, kill: "@master", after: +switch-master }
