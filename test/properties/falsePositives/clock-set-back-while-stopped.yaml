# tilt-for-a-reason, seed 1
name: clock-set-back-while-stopped
about: A Sentinel is stopped for four seconds, and its clock is set back by as much meanwhile; no time has passed for it (S-TILT-1).
topology:
  redis: { a1: [] }
  sentinels:
    s1: [sentinel resolve-hostnames yes, sentinel monitor mymaster a1 6379 1]
    s2: [sentinel resolve-hostnames yes, sentinel monitor mymaster a1 6379 1]
duration: 10s
timeline:
  - { at: 1s, pause: s1, for: 4s }
  - { at: 3s, clock: { node: s1, by: -3970ms } }
  - { at: 1s, clock: { node: s2, by: -3970ms } }
  - { at: 1001ms, pause: s2, for: 4s }
