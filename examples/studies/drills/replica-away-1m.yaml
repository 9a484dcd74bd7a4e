# The only replica is partitioned for 1 min; the duration leaves time for a full resync.
timeline:
  - { at: 0s, partition: redis-replica-1, for: 1m }
duration: 6m
