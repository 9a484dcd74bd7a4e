# yaml-language-server: $schema=../../scenario.schema.json
# After Redis's tests/sentinel/tests/00-base.tcl. Not modelled: COMMAND LIST (72 names); the suite's switch to fail on purpose.
name: 00-base
about: >-
  the master dies four times: with the usual quorum, with a quorum that nobody can reach, without a majority of
  sentinels, and with a quorum of all of them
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
  boxes: { data: [r1, r2, r3, r4, r5], majority: [s1, s2, s3] }
duration: 300s
timeline:
  # init-tests.tcl
  - { at: -1s, command: ["@sentinels", SENTINEL, MASTER, mymaster] }
  # "Sentinel commands sanity check"
  - { at: -1s, command: ["@sentinels", COMMAND, COUNT] }
  - { at: -1s, command: ["@sentinels", SENTINEL, GET-MASTER-ADDR-BY-NAME, mymaster] }
  # "Basic failover works if the master is down", and what follows from it
  - { at: 0s, kill: "@master" }
  - { at: 0s, command: ["@sentinels", SENTINEL, DEBUG, ping-period, 500] }
  - { at: 0s, command: ["@sentinels", SENTINEL, DEBUG, ask-period, 500] }
  - { at: 50s, command: ["@sentinels", SENTINEL, GET-MASTER-ADDR-BY-NAME, mymaster] }
  - { at: 50s, start: r1 }
  - { at: 75s, command: ["@master", ROLE] }
  - { at: 75s, command: [data, INFO, replication] }
  # "ODOWN is not possible without N (quorum) Sentinels reports"
  - { at: 76s, command: ["@sentinels", SENTINEL, SET, mymaster, quorum, 6] }
  - { at: 80s, kill: "@master" }
  - { at: 105s, command: ["@sentinels", SENTINEL, GET-MASTER-ADDR-BY-NAME, mymaster] }
  - { at: 105s, start: "@master" }
  # "Failover is not possible without majority agreement"
  - { at: 110s, command: ["@sentinels", SENTINEL, SET, mymaster, quorum, 3] }
  - { at: 115s, kill: majority }
  - { at: 115s, kill: "@master" }
  - { at: 145s, command: [s4, SENTINEL, GET-MASTER-ADDR-BY-NAME, mymaster] }
  - { at: 145s, command: [s5, SENTINEL, GET-MASTER-ADDR-BY-NAME, mymaster] }
  - { at: 145s, start: "@master" }
  - { at: 145s, start: majority }
  # "Failover works if we configure for absolute agreement"
  - { at: 155s, command: ["@sentinels", SENTINEL, SET, mymaster, quorum, 5] }
  - { at: 175s, command: ["@sentinels", SENTINEL, MASTER, mymaster] }
  - { at: 180s, kill: "@master" }
  - { at: 260s, command: ["@sentinels", SENTINEL, GET-MASTER-ADDR-BY-NAME, mymaster] }
  - { at: 260s, start: data }
  - { at: 265s, command: ["@master", ROLE] }
  - { at: 265s, command: ["@sentinels", SENTINEL, SET, mymaster, quorum, 3] }
expect:
  - { failovers: { atLeast: 2, atMost: 2 } }
  - { failover: { within: 50s } }
  - { event: { name: +odown, node: s1 } }
  - { event: { name: -failover-abort-no-good-slave, happens: false } }
