# yaml-language-server: $schema=../../scenario.schema.json
# After Redis's tests/sentinel/tests/03-runtime-reconf.tcl. Not modelled: ACL users (the default user stands for theirs, an
# unknown one for the credentials that no longer hold) and the file system (so no script that does not exist; the file that
# cannot be saved is on a full disk).
name: 03-runtime-reconf
about: SENTINEL SET while passwords come and go, with bad values, and with a file that cannot be saved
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
settle: 40s
duration: 60s
timeline:
  # "Sentinels (re)connection following SENTINEL SET mymaster auth-pass"
  - { at: -1s, command: ["@sentinels", SENTINEL, MASTER, mymaster] }
  - { at: -1s, command: ["@sentinels", SENTINEL, REPLICAS, mymaster] }
  - { at: 0s, kill: s1 }
  - { at: 1s, command: [data, CONFIG, SET, masterauth, secret, requirepass, secret] }
  - { at: 2s, command: [s2, SENTINEL, SET, mymaster, auth-pass, secret] }
  - { at: 3s, start: s1 }
  - { at: 6s, command: [s1, SENTINEL, MASTER, mymaster] }
  - { at: 7s, command: [s1, SENTINEL, SET, mymaster, auth-pass, secret] }
  - { at: 10s, command: ["@sentinels", SENTINEL, MASTER, mymaster] }
  - { at: 10s, command: ["@sentinels", SENTINEL, REPLICAS, mymaster] }
  - { at: 11s, command: [data, CONFIG, SET, masterauth, "", requirepass, ""] }
  - { at: 15s, command: ["@sentinels", SENTINEL, MASTER, mymaster] }
  - { at: 15s, command: ["@sentinels", SENTINEL, REPLICAS, mymaster] }
  # "Sentinels (re)connection following master ACL change"
  - { at: 16s, command: [data, CONFIG, SET, masterauth, secret, requirepass, secret] }
  - { at: 17s, command: [s2, SENTINEL, SET, mymaster, auth-user, default] }
  - { at: 17s, command: [s3, SENTINEL, SET, mymaster, auth-pass, secret] }
  - { at: 17s, command: [s3, SENTINEL, SET, mymaster, auth-user, nobody] }
  - { at: 20s, command: ["@sentinels", SENTINEL, MASTER, mymaster] }
  - { at: 21s, command: [s3, SENTINEL, SET, mymaster, auth-user, default] }
  - { at: 25s, command: ["@sentinels", SENTINEL, MASTER, mymaster] }
  - { at: 25s, command: ["@sentinels", SENTINEL, REPLICAS, mymaster] }
  - { at: 26s, command: [data, CONFIG, SET, masterauth, "", requirepass, ""] }
  # "Set parameters in normal case"
  - { at: 30s, command: [s1, SENTINEL, SET, mymaster, quorum, 4] }
  - { at: 30s, command: [s1, SENTINEL, SET, mymaster, down-after-milliseconds, 3000] }
  - { at: 31s, command: [s1, SENTINEL, MASTER, mymaster] }
  - { at: 32s, command: [s1, SENTINEL, SET, mymaster, quorum, 3] }
  - { at: 32s, command: [s1, SENTINEL, SET, mymaster, down-after-milliseconds, 2000] }
  # "Set parameters in normal case with bad format"
  - { at: 35s, command: [s1, SENTINEL, SET, mymaster, down-after-milliseconds, -20] }
  - { at: 35s, command: [s1, SENTINEL, SET, mymaster, down-after-milliseconds, abc] }
  - { at: 36s, command: [s1, SENTINEL, MASTER, mymaster] }
  # "Sentinel Set with other error situations"
  - { at: 40s, command: [s1, SENTINEL, SET, mymaster, fakeoption] }
  - { at: 40s, command: [s1, SENTINEL, SET, mymaster, fakeoption, fakevalue] }
  - { at: 41s, disk: { node: s1, full: true }, for: 4s }
  - { at: 43s, command: [s1, SENTINEL, SET, mymaster, quorum, 4] }
  - { at: 46s, command: [s1, SENTINEL, SET, mymaster, quorum, 3] }
expect:
  - { failover: false }
  - { event: { name: +odown, happens: false } }
  - { event: { name: config-not-saved, node: s1 } }
