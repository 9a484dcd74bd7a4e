# yaml-language-server: $schema=../../scenario.schema.json
# After Redis's tests/sentinel/tests/12-master-reboot.tcl.
name: 12-master-reboot
about: a master that is back at once but loads for 15 s is replaced, as master-reboot-down-after-period says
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
timeline:
  # "Master reboot in very short time"
  - { at: -9s, command: ["@sentinels", SENTINEL, GET-MASTER-ADDR-BY-NAME, mymaster] }
  - { at: -8s, command: [r1, DEBUG, POPULATE, 10000] }
  - { at: -7s, command: [r1, BGSAVE] }
  - { at: -2s, command: [r1, CONFIG, SET, key-load-delay, 1500] }
  - { at: -2s, command: [r1, CONFIG, SET, loading-process-events-interval-bytes, 1024] }
  - { at: -2s, command: [r1, CONFIG, REWRITE] }
  - { at: -1s, command: ["@sentinels", SENTINEL, SET, mymaster, master-reboot-down-after-period, 5000] }
  - { at: -1s, command: ["@sentinels", SENTINEL, DEBUG, ping-period, 500] }
  - { at: -1s, command: ["@sentinels", SENTINEL, DEBUG, ask-period, 500] }
  - { at: 0s, kill: r1 }
  - { at: 100ms, start: r1 }
  - { at: 2s, command: [r1, PING] }
  - { at: 50s, command: ["@sentinels", SENTINEL, GET-MASTER-ADDR-BY-NAME, mymaster] }
  - { at: 51s, command: ["@master", ROLE] }
  # "All the other slaves now point to the new master", "The old master eventually gets reconfigured as a slave"
  - { at: 100s, command: [data, INFO, replication] }
expect:
  - { failovers: { atLeast: 1, atMost: 1 } }
  - { event: +reboot }
