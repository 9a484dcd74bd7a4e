# yaml-language-server: $schema=../../scenario.schema.json
# After Redis's tests/sentinel/tests/06-ckquorum.tcl.
name: 06-ckquorum
about: SENTINEL CKQUORUM with enough sentinels, with a quorum out of reach, and without a majority
topology:
  redis:
    r1: []
    r2: &replica [replicaof r1 6379]
    r3: *replica
    r4: *replica
    r5: *replica
  sentinels:
    s1: &sentinel
      - sentinel resolve-hostnames yes
      - sentinel monitor mymaster r1 6379 3
      - sentinel down-after-milliseconds mymaster 2000
      - sentinel failover-timeout mymaster 10000
      - sentinel parallel-syncs mymaster 10
    s2: *sentinel
    s3: *sentinel
    s4: *sentinel
    s5: *sentinel
duration: 45s
timeline:
  # "CKQUORUM reports OK and the right amount of Sentinels"
  - { at: -1s, command: ["@sentinels", SENTINEL, CKQUORUM, mymaster] }
  # "CKQUORUM detects quorum cannot be reached"
  - { at: 0s, command: [s1, SENTINEL, SET, mymaster, quorum, 6] }
  - { at: 1s, command: [s1, SENTINEL, CKQUORUM, mymaster] }
  - { at: 2s, command: [s1, SENTINEL, SET, mymaster, quorum, 3] }
  # "CKQUORUM detects failover authorization cannot be reached"
  - { at: 5s, command: [s1, SENTINEL, SET, mymaster, quorum, 1] }
  - { at: 5s, kill: [s2, s3, s4] }
  - { at: 20s, command: [s1, SENTINEL, CKQUORUM, mymaster] }
  - { at: 21s, command: [s1, SENTINEL, SET, mymaster, quorum, 3] }
  - { at: 21s, start: [s2, s3, s4] }
  - { at: 36s, command: ["@sentinels", SENTINEL, CKQUORUM, mymaster] }
expect:
  - { failover: false }
  - { event: { name: +odown, happens: false } }
