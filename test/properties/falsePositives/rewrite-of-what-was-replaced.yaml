# restart-keeps-the-data, seed 1
name: rewrite-of-what-was-replaced
about: "A full sync ends the rewrite of the data that it replaces (R-FULL-8, R-AOF-6)."
topology:
  redis:
    {
      a1: [appendonly yes, repl-diskless-sync no],
      a2: [replicaof a1 6379, appendonly yes, repl-diskless-sync no],
    }
  sentinels:
    s1: &s
      - sentinel resolve-hostnames yes
      - sentinel monitor mymaster a1 6379 1
      - sentinel down-after-milliseconds mymaster 10000
dataset: { keys: 100000, valueBytes: 100 }
clients:
  - { name: pinned, at: a1, connect: a1, write: 50ms }
duration: 20s
timeline:
  - { at: 5s, kill: a2 }
  - { at: 9s, start: a2 }
  - { at: 10150ms, command: [a2, BGREWRITEAOF] }
  - { at: 10450ms, kill: a2 }
  - { at: 12s, start: a2 }
