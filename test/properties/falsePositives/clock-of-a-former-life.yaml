# restart-keeps-the-data, seed 1
name: clock-of-a-former-life
about: "A process that starts after its clock was set back syncs by the new clock what its former life wrote (R-AOF-3)."
topology:
  redis: { a1: [appendonly yes], a2: [replicaof a1 6379] }
  sentinels:
    s1:
      - sentinel resolve-hostnames yes
      - sentinel monitor mymaster a1 6379 1
      - sentinel down-after-milliseconds mymaster 10000
clients:
  - { name: pinned, at: a1, connect: a1, write: 50ms, timeout: 250ms }
duration: 20s
timeline:
  - { at: 6s, kill: a1 }
  - { at: 6020ms, clock: { node: a1, by: -4s } }
  - { at: 6050ms, start: a1 }
  - { at: 9500ms, power-off: a1 }
  - { at: 10s, start: a1 }
