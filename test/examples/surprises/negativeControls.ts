/**
 * Negative controls: for each scenario in examples/surprises, one edit that makes some of its expectations
 * fail.
 */
export interface NegativeControl {
  /** Description of the edit, used in the test title. */
  readonly change: string;
  /** Text in the scenario file that is replaced with `to`. */
  readonly from: string;
  readonly to: string;
  /** The expectations that the edit breaks, worded as in the report. */
  readonly breaks: readonly string[];
}

/** An edit that adds `line` after `anchor` in a list of configuration lines. */
const insertAfter = (anchor: string, line: string) => ({ from: anchor, to: `${anchor}\n      - ${line}` });

/** Negative controls by scenario file name, without the extension. */
export const NEGATIVE_CONTROLS: Readonly<Record<string, NegativeControl>> = {
  'clean-shutdown': {
    change: 'down-after 1 s',
    from: 'mymaster 5000',
    to: 'mymaster 1000',
    breaks: ['downtime at least 5s at most 8s'],
  },
  'swapdb-stops-the-aof': {
    change: 'a load that ends before the crash',
    from: 'key-load-delay, 200',
    to: 'key-load-delay, 0',
    breaks: ['keys on r2 at most 30500'],
  },
  'clock-step-stops-failover': {
    change: 'a clock step of one second',
    from: 'by: 3s',
    to: 'by: 1s',
    breaks: ['event +tilt', 'downtime at least 29s at most 36s'],
  },
  'endless-failovers': {
    change: 'down-after 1.5 s',
    from: 'mymaster 200',
    to: 'mymaster 1500',
    breaks: ['failovers at least 3'],
  },
  'failover-behind-sentinels-back': {
    change: 'SENTINEL FAILOVER',
    from: '[r1, FAILOVER]',
    to: '[s1, SENTINEL, FAILOVER, mymaster]',
    breaks: ['downtime at least 20s at most 45s', 'NOMASTER for at least 15s'],
  },
  'full-disk': {
    change: 'stop-writes-on-bgsave-error no',
    ...insertAfter('- save 3600 1000000', 'stop-writes-on-bgsave-error no'),
    breaks: ['failover within 12s'],
  },
  'full-disk-after-failover': {
    change: 'diskless replication',
    from: 'repl-diskless-sync no',
    to: 'repl-diskless-sync yes',
    breaks: [
      'event disk-error on r2',
      'failovers at least 2 at most 2',
      'lost writes at least 250 at most 450',
      'event exited on r2',
    ],
  },
  'hung-replica-is-promoted': {
    change: 'a replica paused for longer than down-after',
    from: 'at: -1s, pause: r3',
    to: 'at: -7s, pause: r3',
    breaks: ['event +selected-slave (slave r3)', 'event -failover-abort-slave-timeout'],
  },
  'isolated-master-keeps-writing': {
    change: 'min-replicas-max-lag 3',
    ...insertAfter('- min-replicas-to-write 1', 'min-replicas-max-lag 3'),
    breaks: ['lost writes of pinned at least 440 at most 610'],
  },
  'leader-announces-last': {
    change: 'no other replica to wait for',
    from: '    r3: [*data, replicaof r1 6379]\n',
    to: '',
    breaks: ['from +switch-master on @voters to +switch-master on @leader at least 0.9s'],
  },
  'leader-crash-after-promotion': {
    change: 'a leader that does not crash',
    from: 'SIMULATE-FAILURE, crash-after-promotion',
    to: 'SIMULATE-FAILURE, help',
    breaks: ['event simulated-crash', 'downtime at least 20s at most 30s'],
  },
  'loading-master': {
    change: 'master-reboot-down-after-period',
    ...insertAfter(
      '- sentinel failover-timeout mymaster 10000',
      'sentinel master-reboot-down-after-period mymaster 5000',
    ),
    breaks: ['no failover', 'no event +sdown (master)'],
  },
  'lost-name': {
    change: 'DNS lookups that fail immediately',
    from: 'after: 2s',
    to: 'after: 5ms',
    breaks: ['event +tilt', 'no failover', 'downtime at least 119s'],
  },
  'min-replicas-is-not-synchronous': {
    change: 'no partition before the crash',
    from: 'at: -500ms, partition',
    to: 'at: 0s, partition',
    breaks: ['lost writes at least 15 at most 30'],
  },
  'new-sentinels-know-nothing': {
    change: 'a master that stays up until the new Sentinels have reached it',
    from: 'at: 0s, crash: r1',
    to: 'at: 20s, crash: r1',
    breaks: ['no failover', 'no event +odown'],
  },
  'old-master-returns': {
    change: 'min-replicas-to-write 1',
    ...insertAfter('- appendonly yes', 'min-replicas-to-write 1'),
    breaks: ['lost writes of pinned at least 450 at most 600'],
  },
  'old-reports': {
    change: 'Valkey 9.0',
    from: 'valkey:9.1.0',
    to: 'valkey:9.1.4',
    breaks: ['failovers at least 1'],
  },
  'one-replica-too-many': {
    change: 'min-replicas-to-write 1',
    from: '- min-replicas-to-write 2',
    to: '- min-replicas-to-write 1',
    breaks: ['NOREPLICAS for at least 23s at most 28s'],
  },
  'overtaken-failover': {
    change: 'a replica that the first leader need not wait for',
    from: 'partition: [[r3, s2], [r2]]',
    to: 'partition: [[s2], [r2]]',
    breaks: ['downtime at least 30s', 'NOMASTER for at least 25s'],
  },
  'planned-failover': {
    change: 'a writer that starts after the failover',
    from: 'write: 20ms',
    to: 'write: 20ms, from: 13s',
    breaks: ['lost writes at least 1 at most 70', 'NOREPLICAS for at least 9s at most 11s'],
  },
  'priority-before-data': {
    change: 'the same priority for all replicas',
    from: 'replica-priority 10',
    to: 'replica-priority 100',
    breaks: ['master r3', 'lost writes at least 190 at most 210', 'event full-resync-done on r2'],
  },
  'quick-restart-stops-writes': {
    change: 'repl-diskless-sync-delay 0',
    ...insertAfter('- min-replicas-to-write 1', 'repl-diskless-sync-delay 0'),
    breaks: ['downtime at least 5s at most 9s'],
  },
  'quick-restart-wipes-replicas': {
    change: 'appendonly yes',
    from: 'save ""',
    to: 'appendonly yes',
    breaks: ['lost writes at least 90', 'keys on r2 at most 5000', 'keys on r3 at most 5000'],
  },
  'quorum-1': {
    change: 'a second running Sentinel',
    from: 'crash: [s2, s3]',
    to: 'crash: [s3]',
    breaks: ['no failover'],
  },
  'reset-then-crash': {
    change: 'a crash after the next INFO',
    from: 'at: 10ms, crash: r1',
    to: 'at: 11s, crash: r1',
    breaks: ['no failover'],
  },
  'retry-waits': {
    change: 'failover-timeout 3 s',
    from: 'mymaster 10000',
    to: 'mymaster 3000',
    breaks: ['downtime at least 24s at most 29s'],
  },
  'ring-of-replicas': {
    change: 'SENTINEL FAILOVER',
    from: '[r1, REPLICAOF, r2, "6379"]',
    to: '[s1, SENTINEL, FAILOVER, mymaster]',
    breaks: ['downtime at least 89s', 'NOMASTER for at least 85s'],
  },
  'second-crash': {
    change: 'down-after 12 s',
    from: 'mymaster 5000',
    to: 'mymaster 12000',
    breaks: ['downtime at most 8s'],
  },
  'sentinels-start-late': {
    change: 'Sentinels that are back within nine times down-after',
    from: 'at: 60s, start',
    to: 'at: 40s, start',
    breaks: ['no failover', 'event -failover-abort-no-good-slave'],
  },
};
