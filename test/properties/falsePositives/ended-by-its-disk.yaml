# restart-keeps-the-data, seed 1
name: ended-by-its-disk
about: "SIGTERM and then, before the cron, a write of the master that cannot be saved: the server ends without its last save (R-RDB-3)."
topology:
  redis: { a1: [], a2: [replicaof a1 6379] }
  sentinels:
    s1: &s
      - sentinel resolve-hostnames yes
      - sentinel monitor mymaster a1 6379 1
      - sentinel down-after-milliseconds mymaster 10000
clients:
  - { name: pinned, at: a1, connect: a1, write: 50ms }
duration: 20s
timeline:
  - { at: 5s, disk: { node: a2, full: true }, for: 5s }
  - { at: 6s, command: [a2, BGSAVE] }
  - { at: 6050ms, stop: a2 }
  - { at: 11s, start: a2 }
