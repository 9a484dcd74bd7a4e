name: clock-jump
about: After a small jump of its clock, s2 learns of a new master that refuses INFO. Then the old master returns.
topology:
  redis:
    r1: []
    r2: ["replicaof r1 6379"]
  sentinels:
    s1:
      &s [
        "sentinel resolve-hostnames yes",
        "sentinel monitor mymaster r1 6379 2",
        "sentinel down-after-milliseconds mymaster 5000",
        "sentinel failover-timeout mymaster 5000",
      ]
    s2: *s
    s3: *s
duration: 75s
clients:
  - { name: app, discover: sentinel, write: 200ms }
timeline:
  - { at: 1s, clock: { node: s2, by: 100ms } }
  - { at: 2s, isolate: s2, for: 20s }
  - { at: 3s, crash: r1, for: 50s }
  - { at: 18s, command: [r2, ACL, SETUSER, default, -info] }
  - { at: 35s, crash: s1 }
  - { at: 35s, crash: s3 }
