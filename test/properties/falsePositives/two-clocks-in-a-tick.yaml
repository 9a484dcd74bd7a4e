# tilt-for-a-reason, seed 1
name: two-clocks-in-a-tick
about: "Two steps of the clock within a tick: the Sentinel sees their sum, which is less than tilt-trigger (S-TILT-1)."
topology:
  redis: { a1: [] }
  sentinels:
    s1: [sentinel resolve-hostnames yes, sentinel monitor mymaster a1 6379 1]
duration: 10s
timeline:
  - { at: 1s, clock: { node: s1, by: -3s } }
  - { at: 1s, clock: { node: s1, by: 4s } }
