# restart-keeps-the-data, seed 1
name: aborted-before-its-write
about: "A replica whose save has failed ends at the next write of its master, and has not executed it (R-RDB-3)."
topology:
  redis: { a1: [], a2: [replicaof a1 6379, appendonly yes] }
  sentinels:
    s1: &s
      - sentinel resolve-hostnames yes
      - sentinel monitor mymaster a1 6379 1
      - sentinel down-after-milliseconds mymaster 10000
clients:
  - { name: pinned, at: a1, connect: a1, write: 200ms }
duration: 20s
timeline:
  - { at: 5s, disk: { node: a2, full: true }, for: 120ms }
  - { at: 5s, command: [a2, BGSAVE] }
  - { at: 10s, start: a2 }
