# convergence, seed 1
name: overtaken-and-killed
about: "An overtaken leader keeps two masters under one epoch on disk, and is killed before it switches (S-PERSIST-4, S-HELLO-10)."
topology:
  redis:
    a1: [replica-priority 100]
    a2: ["replicaof a1 6379"]
    a3: ["replicaof a1 6379", "replica-priority 0"]
    b1: []
    b2: ["replicaof b1 6379"]
  sentinels:
    s1: &s
      - sentinel resolve-hostnames yes
      - sentinel monitor mymaster a1 6379 1
      - sentinel down-after-milliseconds mymaster 5000
      - sentinel failover-timeout mymaster 30000
      - sentinel monitor second b1 6379 1
      - sentinel down-after-milliseconds second 5000
      - sentinel failover-timeout second 30000
    s2: *s
    s3: *s
  boxes: { box1: [a1, b1, s2], box2: [a2, b2, s3], box3: [a3, s1] }
network: { latency: 50us, jitter: 0s, loss: 0 }
clients:
  - { name: app, discover: sentinel, write: 200ms }
duration: 435s
timeline:
  - { at: 0s, kill: a1 }
  - { at: 3s, cut: [box3, a2], for: 21s }
  - { at: 7s, start: a1 }
  - { at: 9s, kill: b1 }
  - { at: 15s, kill: s3 }
  - { at: 16s, start: s3 }
  - { at: 24s, start: b1 }
