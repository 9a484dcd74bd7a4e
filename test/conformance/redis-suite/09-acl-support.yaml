# yaml-language-server: $schema=../../scenario.schema.json
# After Redis's tests/sentinel/tests/09-acl-support.tcl. Left out: ACL SETUSER, DELUSER and WHOAMI. The default user with
# a password stands for theirs; the links break by wrong credentials instead of by the end of the default user.
name: 09-acl-support
about: sentinels lose each other by wrong credentials and find each other again by SENTINEL CONFIG SET
topology:
  redis:
    r1: []
    r2: &replica [replicaof r1 6379]
    r3: *replica
    r4: *replica
    r5: *replica
  sentinels:
    s1: &sentinel
      - requirepass secret
      - sentinel resolve-hostnames yes
      - sentinel monitor mymaster r1 6379 3
      - sentinel down-after-milliseconds mymaster 2000
      - sentinel failover-timeout mymaster 10000
      - sentinel parallel-syncs mymaster 10
    s2: *sentinel
    s3: *sentinel
    s4: *sentinel
    s5: *sentinel
duration: 40s
timeline:
  - { at: -1s, command: ["@sentinels", SENTINEL, CKQUORUM, mymaster] }
  - { at: 0s, command: ["@sentinels", SENTINEL, CONFIG, SET, sentinel-user, nobody] }
  - { at: 0s, command: ["@sentinels", SENTINEL, CONFIG, SET, sentinel-pass, wrong] }
  # "SENTINEL CONFIG SET handles on-the-fly credentials reconfiguration"
  - { at: 10s, command: [s2, SENTINEL, CKQUORUM, mymaster] }
  - { at: 11s, command: ["@sentinels", SENTINEL, CONFIG, SET, sentinel-user, default] }
  - { at: 11s, command: ["@sentinels", SENTINEL, CONFIG, SET, sentinel-pass, secret] }
  - { at: 21s, command: [s2, SENTINEL, CKQUORUM, mymaster] }
  # "(post-cleanup) Tear down ACL configuration"
  - { at: 22s, command: ["@sentinels", SENTINEL, CONFIG, SET, sentinel-user, ""] }
  - { at: 22s, command: ["@sentinels", SENTINEL, CONFIG, SET, sentinel-pass, ""] }
expect:
  - { failover: false }
  - { event: { name: +odown, happens: false } }
  - { event: { name: +sdown, node: s2 } }
