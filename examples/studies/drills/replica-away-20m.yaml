# The only replica is partitioned for 20 min; the duration leaves time for a full resync.
timeline:
  - { at: 0s, partition: redis-replica-1, for: 20m }
duration: 25m
