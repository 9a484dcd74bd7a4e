# The only replica is partitioned for 5 min; the duration leaves time for a full resync.
timeline:
  - { at: 0s, partition: redis-replica-1, for: 5m }
duration: 10m
