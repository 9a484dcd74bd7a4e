# restart-keeps-the-data, seed 1
name: saved-after-its-promotion
about: "A replica that had come back from an RDB has no backlog: once it is a master its next RDB has no place in the history (R-RST-1, R-BKLG-2)."
topology:
  redis: { a1: [], a2: [replicaof a1 6379, "save 3600 1"] }
  sentinels:
    s1: &s
      - sentinel resolve-hostnames yes
      - sentinel monitor mymaster a1 6379 1
      - sentinel down-after-milliseconds mymaster 10000
clients:
  - { name: pinned, at: a1, connect: a1, write: 50ms }
duration: 20s
timeline:
  - { at: 5s, cut: [[a1], [a2]], for: 10s }
  - { at: 6s, kill: a2 }
  - { at: 7s, start: a2 }
  - { at: 8200ms, command: [a2, REPLICAOF, "NO", ONE] }
  - { at: 8300ms, command: [a2, SAVE] }
