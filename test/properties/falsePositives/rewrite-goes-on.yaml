# restart-keeps-the-data losses-are-classified, seed 1
name: rewrite-goes-on
about: "AOF is turned off and on again while it is rewritten: that rewrite is ended (R-AOF-6)."
topology:
  redis:
    a1: ["appendonly yes", 'save ""']
    a2: ["replicaof a1 6379", "replica-priority 0"]
  sentinels:
    s1:
      - sentinel resolve-hostnames yes
      - sentinel monitor mymaster a1 6379 1
      - sentinel down-after-milliseconds mymaster 10000
      - sentinel failover-timeout mymaster 10000
network: { latency: 50us, jitter: 0s, loss: 0 }
dataset: { keys: 100000, valueBytes: 100 }
clients:
  - { name: app, discover: sentinel, write: 50ms, timeout: 1s }
  - { name: pinned, at: a1, connect: a1, write: 50ms, timeout: 1s }
duration: 30s
timeline:
  - { at: 3s, command: [a1, BGREWRITEAOF] }
  - { at: 3s, command: [a1, CONFIG, SET, appendonly, "no"] }
  - { at: 3.06s, command: [a1, CONFIG, SET, appendonly, "yes"] }
  - { at: 3.4s, kill: a1 }
  - { at: 4s, start: a1 }
