# yaml-language-server: $schema=../../scenario.schema.json
# After Redis's tests/sentinel/tests/02-slaves-reconf.tcl. Its head names a partitioned replica too, which its code has not.
name: 02-slaves-reconf
about: replicas that are dead or cut off during a failover follow the new master once they are back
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
duration: 235s
timeline:
  - { at: -1s, command: [data, INFO, replication] }
  - { at: -1s, command: ["@sentinels", SENTINEL, GET-MASTER-ADDR-BY-NAME, mymaster] }
  # "Crash the master and force a failover"
  - { at: 0s, kill: "@master" }
  - { at: 35s, command: ["@sentinels", SENTINEL, GET-MASTER-ADDR-BY-NAME, mymaster] }
  - { at: 35s, start: r1 }
  - { at: 36s, command: ["@sentinels", SENTINEL, DEBUG, info-period, 100] }
  - { at: 36s, command: ["@sentinels", SENTINEL, DEBUG, default-down-after, 1000] }
  - { at: 36s, command: ["@sentinels", SENTINEL, DEBUG, publish-period, 100] }
  - { at: 50s, command: [data, INFO, replication] }
  # "Kill a slave instance": r1, a replica by now
  - { at: 51s, kill: r1 }
  - { at: 52s, kill: "@master" }
  - { at: 85s, command: ["@sentinels", SENTINEL, GET-MASTER-ADDR-BY-NAME, mymaster] }
  - { at: 85s, start: [r2, r3, r4, r5] }
  - { at: 100s, command: [data, INFO, replication] }
  # "Wait for failover to end"
  - { at: 100s, command: ["@sentinels", SENTINEL, MASTER, mymaster] }
  # "Restart killed slave and test replication of slaves again..."
  - { at: 101s, start: r1 }
  - { at: 101s, command: ["@sentinels", SENTINEL, DEBUG, info-period, 10000] }
  - { at: 101s, command: ["@sentinels", SENTINEL, DEBUG, publish-period, 2000] }
  - { at: 130s, command: [data, INFO, replication] }
  # "partitioned slaves point to new master when they are partitioned away during failover and return at a latter time"
  - { at: 131s, isolate: r1 }
  - { at: 135s, kill: "@master" }
  - { at: 170s, command: ["@sentinels", SENTINEL, GET-MASTER-ADDR-BY-NAME, mymaster] }
  - { at: 170s, start: [r2, r3, r4, r5] }
  - { at: 175s, rejoin: r1 }
  - { at: 230s, command: [data, INFO, replication] }
expect:
  - { failovers: { atLeast: 3, atMost: 3 } }
