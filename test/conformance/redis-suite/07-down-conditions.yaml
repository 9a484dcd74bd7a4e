# yaml-language-server: $schema=../../scenario.schema.json
# After Redis's tests/sentinel/tests/07-down-conditions.tcl. The snapshot fails on a full disk instead of in a forbidden folder.
name: 07-down-conditions
about: a master that is stopped, dead, a replica, unable to save, or asked by a wrong name, seen by a minority of sentinels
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
duration: 85s
timeline:
  - { at: -2s, command: ["@sentinels", SENTINEL, DEBUG, info-period, 1000] }
  - { at: -2s, command: ["@sentinels", SENTINEL, DEBUG, ask-period, 100] }
  - { at: -2s, command: ["@sentinels", SENTINEL, DEBUG, default-down-after, 3000] }
  - { at: -2s, command: ["@sentinels", SENTINEL, DEBUG, publish-period, 200] }
  - { at: -2s, command: ["@sentinels", SENTINEL, DEBUG, ping-period, 100] }
  # "Crash the majority of Sentinels to prevent failovers for this unit"
  - { at: 0s, kill: [s1, s2, s3] }
  # "SDOWN is triggered by non-responding but not crashed instance"
  - { at: 4s, command: [s5, SENTINEL, MASTER, mymaster] }
  - { at: 5s, pause: r1 }
  - { at: 9s, command: [s5, SENTINEL, MASTER, mymaster] }
  - { at: 9s, resume: r1 }
  - { at: 14s, command: [s5, SENTINEL, MASTER, mymaster] }
  # "SDOWN is triggered by crashed instance"
  - { at: 15s, kill: r1 }
  - { at: 19s, command: [s5, SENTINEL, MASTER, mymaster] }
  - { at: 19s, start: r1 }
  - { at: 24s, command: [s5, SENTINEL, MASTER, mymaster] }
  # "SDOWN is triggered by masters advertising as slaves"
  - { at: 25s, command: [r1, SLAVEOF, 127.0.0.1, 34567] }
  - { at: 35s, command: [s5, SENTINEL, MASTER, mymaster] }
  - { at: 35s, command: [r1, SLAVEOF, "NO", ONE] }
  - { at: 40s, command: [s5, SENTINEL, MASTER, mymaster] }
  # "SDOWN is triggered by misconfigured instance replying with errors"
  - { at: 41s, command: [r1, CONFIG, SET, save, 1000000 1000000] }
  - { at: 41s, disk: { node: r1, full: true }, for: 14s }
  - { at: 46s, command: [r1, BGSAVE] }
  - { at: 55s, command: [s5, SENTINEL, MASTER, mymaster] }
  - { at: 56s, command: [r1, BGSAVE] }
  - { at: 61s, command: [s5, SENTINEL, MASTER, mymaster] }
  # "SDOWN is triggered if we rename PING to PONG"
  - { at: 62s, command: [s5, SENTINEL, SET, mymaster, rename-command, PING, PONG] }
  - { at: 67s, command: [s5, SENTINEL, MASTER, mymaster] }
  - { at: 67s, command: [s5, SENTINEL, SET, mymaster, rename-command, PING, PING] }
  - { at: 72s, command: [s5, SENTINEL, MASTER, mymaster] }
expect:
  - { failover: false }
  - { event: { name: +odown, happens: false } }
  - { event: { name: +sdown, node: s5 } }
