/**
 * The figures of a run that a threshold can limit, in `--require` and in a scenario's `expect`. The syntax, the types,
 * the schema and the reports are derived from this table. `evaluateExpectations.ts` measures each figure.
 */

export interface ThresholdRow {
  /** Its spellings in the text of a threshold, besides its key. Reports use the first. */
  readonly words: readonly [string, ...string[]];
  /** The heading of its figure. */
  readonly label: string;
  /** The singular of what it counts. Null for a time, which is measured in milliseconds. */
  readonly noun: string | null;
  /** A range takes `atMost` and `atLeast`. A deadline is a time that takes only `within`. */
  readonly bounds: 'range' | 'deadline';
  /** True if it can be limited for one client, as in `downtime within 5s of app`. */
  readonly takesClient: boolean;
  /** The name of a limit of zero in reports, if it has one of its own. */
  readonly zeroText?: string;
  /** For editors and docs/reference/scenarios.md, as is the example. */
  readonly description: string;
  readonly example: string;
  /** Completes "It needs a run in which", for a threshold that no run has exercised. */
  readonly witness: string;
  /** The kinds of finding (`FindingKind`) that can explain a violation. */
  readonly causes: readonly string[];
  /** The figures that it limits in a study of a year of faults. Other studies need none. */
  readonly study: {
    readonly perYear: 'withoutWrites' | 'lost' | 'needless' | null;
    readonly perCrash: 'downtime' | 'lostWrites' | 'failover' | null;
    /** The message for a figure that is null, if the general one would mislead. */
    readonly refusal?: string;
  };
}

const WRITES_DURING_FAULT = 'the client writes while a fault lasts';
const RESYNCS_IN_STUDY = {
  perYear: null,
  perCrash: null,
  refusal: 'a year of faults does not count resyncs; test and run do',
} as const;

export const THRESHOLDS = {
  failover: {
    words: ['failover'],
    label: 'Failover time',
    noun: null,
    bounds: 'deadline',
    takesClient: false,
    description:
      'A failover promotes a replica, or none does (`false`). `within` limits the first one, from the start of the outage until the leader reports the new master.',
    example: '{ within: 10s }',
    witness: 'the master fails and a quorum of Sentinels marks it as down',
    causes: ['failover', 'no-failover'],
    study: { perYear: null, perCrash: 'failover', refusal: 'a failover time is not a yearly figure' },
  },
  failovers: {
    words: ['failovers'],
    label: 'Failovers',
    noun: 'failover',
    bounds: 'range',
    takesClient: false,
    description: 'The number of failovers that promoted a replica.',
    example: '{ atMost: 1 }',
    witness: WRITES_DURING_FAULT,
    causes: ['failover', 'no-failover'],
    study: { perYear: 'needless', perCrash: null, refusal: 'explore counts false failovers per year' },
  },
  fullResyncs: {
    words: ['full resyncs', 'full resync'],
    label: 'Full resyncs',
    noun: 'full resync',
    bounds: 'range',
    takesClient: false,
    zeroText: 'no full resync',
    description: 'The number of full resyncs from time zero on.',
    example: '{ atMost: 1 }',
    witness: WRITES_DURING_FAULT,
    causes: ['replication', 'oom-kill'],
    study: RESYNCS_IN_STUDY,
  },
  inSync: {
    words: ['in sync'],
    label: 'Time until in sync',
    noun: null,
    bounds: 'deadline',
    takesClient: false,
    description:
      'The time from the end of the last fault until all replicas follow the master and have caught up. A pod deletion or rolling update counts from its start.',
    example: '{ within: 2m }',
    witness: 'every fault ends',
    causes: ['replication', 'oom-kill'],
    study: RESYNCS_IN_STUDY,
  },
  lostWrites: {
    words: ['lost writes'],
    label: 'Lost writes',
    noun: 'lost write',
    bounds: 'range',
    takesClient: true,
    description:
      'The number of acknowledged writes that were lost. Fails if the run does not end with exactly one master.',
    example: '{ atMost: 0 }',
    witness: 'writes succeed and one master is left at the end',
    causes: ['lost-writes'],
    study: { perYear: 'lost', perCrash: 'lostWrites' },
  },
  downtime: {
    words: ['downtime', 'write downtime'],
    label: 'Write downtime',
    noun: null,
    bounds: 'range',
    takesClient: true,
    description:
      'The longest write downtime of any client, from its start or an acknowledged write to the next.',
    example: '{ atMost: 10s, client: app }',
    witness: WRITES_DURING_FAULT,
    causes: ['failover', 'no-failover', 'refused-writes', 'waited'],
    study: { perYear: 'withoutWrites', perCrash: 'downtime' },
  },
} as const satisfies Record<string, ThresholdRow>;

export type ThresholdName = keyof typeof THRESHOLDS;

export const THRESHOLD_NAMES = Object.keys(THRESHOLDS) as readonly ThresholdName[];

export const isThresholdName = (name: string): name is ThresholdName => Object.hasOwn(THRESHOLDS, name);

/** Undefined for any other kind of expectation or check. */
export function thresholdNamed(name: ThresholdName): ThresholdRow;
export function thresholdNamed(name: string): ThresholdRow | undefined;
export function thresholdNamed(name: string): ThresholdRow | undefined {
  return isThresholdName(name) ? THRESHOLDS[name] : undefined;
}

export const isTimeThreshold = (name: string): boolean => thresholdNamed(name)?.noun === null;
