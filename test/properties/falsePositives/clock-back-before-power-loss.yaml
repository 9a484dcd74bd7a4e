# restart-keeps-the-data, seed 3
name: clock-back-before-power-loss
about: "The clock is set back: nothing is synced until it has caught up, and what had been synced stays (R-AOF-3)."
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
  - { at: 6s, clock: { node: a1, by: -4s } }
  - { at: 6500ms, power-off: a1 }
  - { at: 7s, start: a1 }
