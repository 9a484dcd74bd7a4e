# losses-are-classified, seed 231563
name: two-promotions
about: An operator makes a second master beside the one that Sentinel promoted, and the old one comes back as a third.
topology:
  redis:
    a1: &d ["repl-diskless-sync no", 'save ""']
    a2: &r ["replicaof a1 6379", *d]
    a3: *r
    a4: *r
    a5: *r
    a6: *r
  sentinels:
    s1:
      - sentinel resolve-hostnames yes
      - sentinel monitor mymaster a1 6379 1
      - sentinel down-after-milliseconds mymaster 3000
      - sentinel failover-timeout mymaster 10000
network: { latency: 50us, jitter: 0s, loss: 0 }
clients:
  - { name: app, discover: sentinel, write: 200ms }
  - { name: pinned, at: a1, connect: a1, write: 200ms }
duration: 60s
timeline:
  - { at: 6s, kill: a1 }
  - { at: 12s, command: [a2, REPLICAOF, "NO", ONE] }
  - { at: 26s, start: a1 }
