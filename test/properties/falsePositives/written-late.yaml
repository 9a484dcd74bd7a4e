# restart-keeps-the-data, seed 1
name: written-late
about: "What the disk refused is written when it takes data again, and synced later still (R-AOF-5)."
topology:
  redis: { a1: [appendonly yes], a2: [replicaof a1 6379] }
  sentinels:
    s1: &s
      - sentinel resolve-hostnames yes
      - sentinel monitor mymaster a1 6379 1
      - sentinel down-after-milliseconds mymaster 10000
clients:
  - { name: pinned, at: a1, connect: a1, write: 50ms }
duration: 20s
timeline:
  - { at: 5s, disk: { node: a1, full: true }, for: 5s }
  - { at: 10300ms, power-off: a1 }
  - { at: 11s, start: a1 }
