# yaml-language-server: $schema=../../scenario.schema.json
# After Redis's tests/sentinel/tests/04-slave-selection.tcl, which says what it should test and tests nothing yet.
name: 04-slave-selection
about: no failover when no replica may be promoted; otherwise one that has received most is chosen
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
  boxes: { data: [r1, r2, r3, r4, r5] }
duration: 110s
clients:
  - { name: app, discover: sentinel, write: 100ms }
timeline:
  # "when there are no suitable slaves no failover is performed"
  - { at: -1s, command: ["@replicas", CONFIG, SET, replica-priority, 0] }
  - { at: -1s, command: ["@sentinels", SENTINEL, GET-MASTER-ADDR-BY-NAME, mymaster] }
  - { at: 0s, kill: r1 }
  - { at: 12s, command: ["@sentinels", SENTINEL, GET-MASTER-ADDR-BY-NAME, mymaster] }
  - { at: 12s, start: r1 }
  # "among the available slaves, the one with better offset is picked"
  - { at: 20s, command: ["@replicas", CONFIG, SET, replica-priority, 100] }
  - { at: 50s, cut: [["@master"], [r2, r3]] }
  - { at: 52s, kill: "@master" }
  - { at: 100s, command: ["@sentinels", SENTINEL, GET-MASTER-ADDR-BY-NAME, mymaster] }
  - { at: 100s, command: [data, INFO, replication] }
expect:
  - { event: -failover-abort-no-good-slave }
  - { failovers: { atLeast: 1, atMost: 1 } }
