# tilt-for-a-reason, seed 1
name: clock-set-as-it-wakes
about: "A pause of 1.9 s and a clock that is set back as it ends, before the first tick: the Sentinel sees 0.9 s (S-TIMER-6)."
topology:
  redis: { a1: [], a2: [replicaof a1 6379] }
  sentinels:
    s1: &s
      - sentinel resolve-hostnames yes
      - sentinel monitor mymaster a1 6379 2
      - sentinel down-after-milliseconds mymaster 1000
      - sentinel failover-timeout mymaster 3000
    s2: *s
    s3: *s
duration: 10s
timeline:
  - { at: 1s, kill: a1 }
  - { at: 2s, pause: s3, for: 1900ms }
  - { at: 3900ms, clock: { node: s3, by: -1s } }
