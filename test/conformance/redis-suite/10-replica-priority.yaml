# yaml-language-server: $schema=../../scenario.schema.json
# After Redis's tests/sentinel/tests/10-replica-priority.tcl, which tests replica-announced in spite of its name.
name: 10-replica-priority
about: replicas that are not to be announced are missing from SENTINEL REPLICAS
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
duration: 20s
timeline:
  # "Check acceptable replica-priority values"
  - { at: -2s, command: [r2, CONFIG, SET, replica-announced, "no"] }
  - { at: -2s, command: [r2, CONFIG, SET, replica-announced, "yes"] }
  - { at: -2s, command: [r2, CONFIG, SET, replica-announced, 321] }
  - { at: -2s, command: [r2, CONFIG, SET, replica-announced, a3b2c1] }
  - { at: -1s, command: ["@replicas", CONFIG, SET, replica-announced, "yes"] }
  - { at: -1s, command: ["@sentinels", SENTINEL, DEBUG, info-period, 100] }
  - { at: -1s, command: ["@sentinels", SENTINEL, DEBUG, default-down-after, 1000] }
  - { at: -1s, command: ["@sentinels", SENTINEL, DEBUG, publish-period, 100] }
  # "Check sentinel replies with 4 replicas", then 2, then 4
  - { at: 0s, command: ["@sentinels", SENTINEL, REPLICAS, mymaster] }
  - { at: 1s, command: [r2, CONFIG, SET, replica-announced, "no"] }
  - { at: 1s, command: [r3, CONFIG, SET, replica-announced, "no"] }
  - { at: 4s, command: ["@sentinels", SENTINEL, REPLICAS, mymaster] }
  - { at: 5s, command: ["@replicas", CONFIG, SET, replica-announced, "yes"] }
  - { at: 8s, command: ["@sentinels", SENTINEL, REPLICAS, mymaster] }
expect:
  - { failover: false }
