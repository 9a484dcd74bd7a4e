# yaml-language-server: $schema=../../scenario.schema.json
# After Redis's tests/sentinel/tests/11-port-0.tcl. They take the id out of the file; here a full disk keeps it from being saved.
name: 11-port-0
about: a sentinel that starts again with another id at the same address does not change the number of sentinels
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
settle: 20s
duration: 25s
timeline:
  - { at: -20s, disk: { node: s5, full: true } }
  # "Start/Stop sentinel on same port with a different runID should not change the total number of sentinels"
  - { at: -1s, command: [s5, SENTINEL, MYID] }
  - { at: 0s, kill: s5 }
  - { at: 0s, command: ["@sentinels", SENTINEL, MASTER, mymaster] }
  - { at: 500ms, start: s5 }
  - { at: 1500ms, command: [s1, SENTINEL, MASTER, mymaster] }
  - { at: 20s, command: [s5, SENTINEL, MYID] }
  - { at: 20s, command: ["@sentinels", SENTINEL, MASTER, mymaster] }
expect:
  - { failover: false }
  - { event: { name: +sentinel-invalid-addr, node: s1 } }
