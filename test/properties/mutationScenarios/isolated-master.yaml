name: isolated-master
about: Everything that a property needs to be put to the test by one run.
topology:
  redis:
    r1: &r ["min-replicas-to-write 1", "min-replicas-max-lag 2"]
    r2: ["replicaof r1 6379", *r]
    r3: ["replicaof r1 6379", *r]
  sentinels:
    s1:
      &s [
        "sentinel resolve-hostnames yes",
        "sentinel monitor mymaster r1 6379 2",
        "sentinel down-after-milliseconds mymaster 1000",
        "sentinel failover-timeout mymaster 3000",
      ]
    s2: *s
    s3: *s
duration: 140s
clients:
  - { name: app, discover: sentinel, write: 100ms }
  - { name: pinned, at: r1, connect: r1, write: 100ms }
timeline:
  - { at: 0s, isolate: r1, for: 15s }
  # The end of the run is 122 s away, which is what convergence asks for.
  - { at: 16s, stop: r3 }
  - { at: 17s, start: r3 }
