# yaml-language-server: $schema=../../scenario.schema.json
# After Redis's tests/sentinel/tests/08-hostname-conf.tcl. Every node has a name of its own here; theirs are all localhost.
name: 08-hostname-conf
about: sentinels that announce host names, until they are told to announce addresses
topology:
  redis:
    r1: [replica-announce-ip r1]
    r2: [replicaof r1 6379, replica-announce-ip r2]
    r3: [replicaof r1 6379, replica-announce-ip r3]
    r4: [replicaof r1 6379, replica-announce-ip r4]
    r5: [replicaof r1 6379, replica-announce-ip r5]
  sentinels:
    s1: &sentinel
      - sentinel resolve-hostnames yes
      - sentinel announce-hostnames yes
      - sentinel monitor mymaster r1 6379 3
      - sentinel down-after-milliseconds mymaster 2000
      - sentinel failover-timeout mymaster 10000
      - sentinel parallel-syncs mymaster 10
    s2: *sentinel
    s3: *sentinel
    s4: *sentinel
    s5: *sentinel
duration: 10s
timeline:
  # "Sentinel announces hostnames"
  - { at: -1s, command: ["@sentinels", SENTINEL, GET-MASTER-ADDR-BY-NAME, mymaster] }
  - { at: -1s, command: ["@sentinels", SENTINEL, REPLICAS, mymaster] }
  - { at: 0s, command: ["@sentinels", SENTINEL, CONFIG, SET, announce-hostnames, "no"] }
  - { at: 1s, command: ["@sentinels", SENTINEL, GET-MASTER-ADDR-BY-NAME, mymaster] }
  - { at: 1s, command: ["@sentinels", SENTINEL, REPLICAS, mymaster] }
expect:
  - { failover: false }
  - { event: { name: +sdown, happens: false } }
