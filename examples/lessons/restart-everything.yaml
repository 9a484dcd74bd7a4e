# yaml-language-server: $schema=../../scenario.schema.json
name: restart-everything
about: after a failover, servers with read-only config files restart in their first roles
topology:
  redis:
    r1: &data [appendonly yes]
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
  containers:
    - { nodes: [r1, r2, r3], configFile: read-only }
  keepsNames: true
duration: 80s
clients:
  - { name: app, discover: sentinel, write: 100ms }
timeline:
  - { at: 0s, crash: r1 }
  - { at: 20s, shutdown: [r2, r3, s1, s2, s3] }
  - { at: 22s, start: [r1, r2, r3, s1, s2, s3] }
expect:
  - { lostWrites: { atLeast: 1 } }
