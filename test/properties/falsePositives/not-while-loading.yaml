# restart-keeps-the-data losses-are-classified, seed 1
name: not-while-loading
about: "CONFIG SET appendonly is refused while a server loads (DENY_LOADING_CONFIG), so no AOF begins with half of the data."
topology:
  redis: { a1: [], a2: [replicaof a1 6379] }
  sentinels:
    s1: &s
      - sentinel resolve-hostnames yes
      - sentinel monitor mymaster a1 6379 1
      - sentinel down-after-milliseconds mymaster 10000
dataset: { keys: 100000, valueBytes: 100 }
clients:
  - { name: app, discover: sentinel, write: 50ms }
duration: 20s
timeline:
  - { at: 2500ms, command: [a2, SAVE] }
  - { at: 3s, kill: a2 }
  - { at: 4s, start: a2 }
  - { at: 4030ms, command: [a2, CONFIG, SET, appendonly, "yes"] }
  - { at: 8s, command: [s1, SENTINEL, FAILOVER, mymaster] }
  - { at: 13s, kill: a2 }
  - { at: 14s, start: a2 }
