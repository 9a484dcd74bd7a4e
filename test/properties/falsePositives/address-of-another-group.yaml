# convergence, seed 471421
name: address-of-another-group
about: b3 restarts with the address of a2, which is down. The Sentinels then reconfigure it for both masters in turn (S-ROLE-6).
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
    b1:
      - replica-announce-ip b1
      - repl-diskless-sync no
      - save ""
    b2:
      - replicaof b1 6379
      - replica-announce-ip b2
      - repl-diskless-sync no
      - save ""
    b3:
      - replicaof b1 6379
      - replica-announce-ip b3
      - repl-diskless-sync no
      - save ""
  sentinels:
    s1:
      - sentinel announce-ip s1
      - sentinel resolve-hostnames yes
      - sentinel announce-hostnames yes
      - sentinel monitor mymaster a1 6379 2
      - sentinel down-after-milliseconds mymaster 1000
      - sentinel failover-timeout mymaster 3000
      - sentinel monitor second b1 6379 2
      - sentinel down-after-milliseconds second 1000
      - sentinel failover-timeout second 3000
    s2:
      - sentinel announce-ip s2
      - sentinel resolve-hostnames yes
      - sentinel announce-hostnames yes
      - sentinel monitor mymaster a1 6379 2
      - sentinel down-after-milliseconds mymaster 1000
      - sentinel failover-timeout mymaster 3000
      - sentinel monitor second b1 6379 2
      - sentinel down-after-milliseconds second 1000
      - sentinel failover-timeout second 3000
    s3:
      - sentinel announce-ip s3
      - sentinel resolve-hostnames yes
      - sentinel announce-hostnames yes
      - sentinel monitor mymaster a1 6379 2
      - sentinel down-after-milliseconds mymaster 1000
      - sentinel failover-timeout mymaster 3000
      - sentinel monitor second b1 6379 2
      - sentinel down-after-milliseconds second 1000
      - sentinel failover-timeout second 3000
  isRandom: true
  wiring:
    dynamicAddresses:
      default:
        - - a1
        - - a2
        - - b1
        - - b2
        - - b3
        - - s1
        - - s2
        - - s3
  containers:
    - { nodes: [a1, a2, b1, b2, b3, s1, s2, s3] }
network: { latency: 50us, jitter: 0s, loss: 0 }
clients:
  - { name: app, discover: sentinel, write: 200ms }
duration: 159s
timeline:
  - { at: 0s, crash: a2 }
  - { at: 17s, crash: b3 }
  - { at: 17s, start: b3, after: +sdown, delay: 7969ms }
