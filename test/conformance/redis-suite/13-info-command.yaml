# yaml-language-server: $schema=../../scenario.schema.json
# After Redis's tests/sentinel/tests/13-info-command.tcl.
name: 13-info-command
about: INFO of a sentinel without, with one and with several sections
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
duration: 5s
timeline:
  # "info command with at most one argument"
  - { at: 0s, command: [s1, INFO] }
  - { at: 0s, command: [s1, INFO, all] }
  - { at: 0s, command: [s1, INFO, default] }
  - { at: 0s, command: [s1, INFO, everything] }
  # "info command with one sub-section"
  - { at: 1s, command: [s1, INFO, cpu] }
  - { at: 1s, command: [s1, INFO, sentinel] }
  # "info command with multiple sub-sections"
  - { at: 2s, command: [s1, INFO, server, sentinel, replication] }
  - { at: 2s, command: [s1, INFO, cpu, all] }
expect:
  - { failover: false }
