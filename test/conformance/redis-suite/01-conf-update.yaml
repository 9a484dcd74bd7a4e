# yaml-language-server: $schema=../../scenario.schema.json
# After Redis's tests/sentinel/tests/01-conf-update.tcl.
name: 01-conf-update
about: a sentinel that was down during a failover learns of it after its restart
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
  boxes: { others: [s1, s3, s4, s5] }
duration: 70s
timeline:
  - { at: -1s, command: ["@sentinels", SENTINEL, GET-MASTER-ADDR-BY-NAME, mymaster] }
  # "We can failover with Sentinel 1 crashed"
  - { at: 0s, kill: s2 }
  - { at: 0s, kill: "@master" }
  - { at: 50s, command: [others, SENTINEL, GET-MASTER-ADDR-BY-NAME, mymaster] }
  - { at: 50s, start: r1 }
  # "After Sentinel 1 is restarted, its config gets updated"
  - { at: 51s, start: s2 }
  - { at: 60s, command: [s2, SENTINEL, GET-MASTER-ADDR-BY-NAME, mymaster] }
  - { at: 60s, command: ["@master", ROLE] }
expect:
  - { failovers: { atLeast: 1, atMost: 1 } }
  - { event: { name: +config-update-from, node: s2 } }
  - { event: { name: +switch-master, node: s2 } }
