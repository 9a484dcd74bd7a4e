# yaml-language-server: $schema=../../scenario.schema.json
name: master-loading
about: >-
  The master restarts at once and loads its data for longer than down-after-milliseconds.
topology:
  redis:
    r1: [appendonly yes, key-load-delay 1000, loading-process-events-interval-bytes 1024]
    r2: &replica [replicaof 10.0.0.11 6379]
    r3: *replica
  sentinels:
    s1: &sentinel
      - sentinel monitor mymaster 10.0.0.11 6379 2
      - sentinel down-after-milliseconds mymaster 5000
    s2: *sentinel
    s3: *sentinel
  wiring:
    addresses: { r1: 10.0.0.11, r2: 10.0.0.12, r3: 10.0.0.13 }
dataset: { keys: 50000, valueBytes: 100 }
duration: 20s
timeline:
  - { at: 0s, crash: r1 }
  - { at: 1s, start: r1 }
expect:
  - { failover: false }
