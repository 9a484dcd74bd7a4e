name: full-disk
about: A master whose disk is full for a while, and that is told to shut down afterwards; nobody fails it over meanwhile.
topology:
  redis:
    r1: &r ["appendonly yes"]
    r2: ["replicaof r1 6379", *r]
    r3: ["replicaof r1 6379", *r]
  sentinels:
    s1: &s ["sentinel resolve-hostnames yes", "sentinel monitor mymaster r1 6379 2"]
    s2: *s
    s3: *s
duration: 20s
clients:
  - { name: app, discover: sentinel, write: 100ms }
timeline:
  - { at: 1s, disk: { node: r1, full: true }, for: 6s }
  - { at: 12s, stop: r1 }
