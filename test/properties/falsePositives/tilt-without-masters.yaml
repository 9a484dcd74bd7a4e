# tilt-lasts, seed 1
name: tilt-without-masters
about: "A Sentinel that monitors no master never tests whether TILT mode is over."
topology:
  redis: { a1: [] }
  sentinels:
    s1: [sentinel resolve-hostnames yes, sentinel monitor mymaster a1 6379 1]
duration: 51s
timeline:
  - { at: 0s, command: [s1, SENTINEL, REMOVE, mymaster] }
  - { at: 15s, clock: { node: s1, by: -35600ms } }
