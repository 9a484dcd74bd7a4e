# yaml-language-server: $schema=../../scenario.schema.json
name: replica-buffer-limit
about: >-
  The writes during a full resync exceed the output buffer limit, so the resync starts over.
topology:
  redis:
    r1:
      - &all
        - client-output-buffer-limit replica 16kb 0 0
        - repl-backlog-size 16kb
        - repl-diskless-sync-delay 0
        - 'save ""'
    r2: &replica [*all, replicaof 10.0.0.11 6379]
  sentinels:
    s1: &sentinel
      - sentinel monitor mymaster 10.0.0.11 6379 2
      - sentinel down-after-milliseconds mymaster 5000
      - sentinel failover-timeout mymaster 10000
    s2: *sentinel
    s3: *sentinel
  wiring:
    addresses: { r1: 10.0.0.11, r2: 10.0.0.12 }
dataset: { keys: 2000000 }
duration: 10s
clients:
  - { name: app, write: 2ms, from: 0s }
timeline:
  - { at: 0s, crash: r2 }
  - { at: 1s, start: r2 }
expect:
  - { failover: false }
  - { event: master-lost-replica }
