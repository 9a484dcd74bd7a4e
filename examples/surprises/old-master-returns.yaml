# yaml-language-server: $schema=../../scenario.schema.json
name: old-master-returns
about: >-
  You might expect a master that restarts after a failover to return as a replica. Its configuration
  still makes it a master, and it accepts writes from direct clients until Sentinel demotes it about
  10 s later.
topology:
  redis:
    r1: &data
      - appendonly yes
    r2: [*data, replicaof r1 6379]
    r3: [*data, replicaof r1 6379]
  sentinels:
    s1: &sentinel
      - sentinel resolve-hostnames yes
      - sentinel monitor mymaster r1 6379 2
      - sentinel down-after-milliseconds mymaster 5000
      - sentinel failover-timeout mymaster 10000
    s2: *sentinel
    s3: *sentinel
duration: 55s
clients:
  - { name: app, discover: sentinel, write: 20ms }
  - { name: pinned, at: r1, connect: r1, write: 20ms }
timeline:
  - { at: 0s, crash: r1 }
  - { at: 30s, start: r1 }
expect:
  - { failover: { within: 10s } }
  - elapsed:
      from: { event: ready, node: r1 }
      to: { event: role-changed, node: r1 }
      atLeast: 9.5s
      atMost: 11.5s
  - { lostWrites: { client: pinned, atLeast: 450, atMost: 600 } }
  - { lostWrites: { client: app, atMost: 0 } }
