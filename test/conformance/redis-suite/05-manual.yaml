# yaml-language-server: $schema=../../scenario.schema.json
# After Redis's tests/sentinel/tests/05-manual.tcl.
name: 05-manual
about: SENTINEL FAILOVER while the master is well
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
duration: 60s
timeline:
  - { at: -1s, command: ["@sentinels", SENTINEL, DEBUG, info-period, 2000] }
  - { at: -1s, command: ["@sentinels", SENTINEL, DEBUG, default-down-after, 6000] }
  - { at: -1s, command: ["@sentinels", SENTINEL, DEBUG, publish-period, 1000] }
  # "Manual failover works"
  - { at: -1s, command: ["@sentinels", SENTINEL, GET-MASTER-ADDR-BY-NAME, mymaster] }
  - { at: 0s, command: [s1, SENTINEL, FAILOVER, mymaster] }
  - { at: 10s, command: ["@sentinels", SENTINEL, GET-MASTER-ADDR-BY-NAME, mymaster] }
  - { at: 11s, command: ["@master", ROLE] }
  # "All the other slaves now point to the new master", "The old master eventually gets reconfigured as a slave"
  - { at: 40s, command: [data, INFO, replication] }
expect:
  - { failovers: { atMost: 1 } }
  - { failover: { within: 10s } }
  - { event: { name: +odown, happens: false } }
  - { event: { name: +convert-to-slave } }
