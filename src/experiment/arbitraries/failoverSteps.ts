/** The moments of a failover at which a random fault can begin, and what it hits. */

import type { EventName } from '../../../models/events.ts';
import type { FaultKind } from './faultKinds.ts';

/**
 * `emitter` logs the event, and `subject` is the server that it names. `replica` and `sentinel` are any other one.
 * `master` is the one that has failed, and `successor` the replica that was selected last.
 */
export type Party = 'emitter' | 'subject' | 'replica' | 'sentinel' | 'sentinels' | 'master' | 'successor';

export interface FailoverStep {
  /** One of them is drawn. Null: before the master fails. */
  readonly events: readonly EventName[] | null;
  readonly target: Party;
  /** The other side of a partition, or the argument of REPLICAOF. Default: any node. */
  readonly peer?: Party;
  readonly kinds: readonly FaultKind[];
  /** `brief` is a restart at once, and `failover` outlasts one. Default: as drawn. */
  readonly length?: 'brief' | 'failover';
  /** The fault may begin up to this long after the event. */
  readonly withinMs?: number;
  /** The attempt may fail, so the master must stay down until the next one. */
  readonly needsRetry?: true;
  /** It causes another failover, at which the later faults of the run are aimed. */
  readonly isNextFailover?: true;
}

const OUTAGES = ['kill', 'isolate', 'pause', 'power-off'] as const;
const RESTARTS = ['kill', 'stop', 'power-off', 'crash-container', 'new-address'] as const;
const CUTS = ['cut', 'cut-one-way'] as const;
const ON_SENTINEL = [
  'clock',
  'pause',
  'disk',
  'set',
  'reset',
  'failover',
  'remove',
  'sentinel-config',
  'client-kill',
  'crash-after',
] as const;
const ON_SERVER = [
  'client-kill',
  'client-pause',
  'sleep',
  'config-set',
  'replicaof',
  'save',
  'bad-auth',
  'clock',
  'disk',
] as const;

/** The faults that start a failover. A kind that is listed twice is drawn twice as often. */
export const MASTER_FAULT_KINDS: readonly FaultKind[] = [
  ...OUTAGES,
  ...OUTAGES,
  'kill',
  'stop',
  'cut',
  ...CUTS,
  'failover',
  'failover',
  'drain',
];

const ELECTION = ['+odown', '+try-failover', '+vote-for-leader', '+vote-for-leader'] as const;
const PROMOTION = ['+elected-leader', '+selected-slave', '+failover-state-wait-promotion'] as const;
const RECONFIGURATION = [
  '+promoted-slave',
  '+slave-reconf-sent',
  '+slave-reconf-inprog',
  '+failover-end',
  '+switch-master',
] as const;
const RESYNC = [
  'partial-resync',
  'full-resync-started',
  'bgsave-for-sync',
  'full-resync-done',
  'role-changed',
] as const;

/** The events that a repair of the master can follow. */
export const SENTINEL_EVENTS: readonly EventName[] = [
  '+sdown',
  ...ELECTION,
  ...PROMOTION,
  ...RECONFIGURATION,
];

// biome-ignore format: a table
const WEIGHTED_STEPS: readonly (readonly [weight: number, FailoverStep])[] = [
  [5, { events: ['+switch-master'], target: 'successor', peer: 'sentinels', kinds: MASTER_FAULT_KINDS, length: 'failover', withinMs: 20_000, isNextFailover: true }],
  [2, { events: RECONFIGURATION, target: 'successor', kinds: OUTAGES, length: 'failover', isNextFailover: true }],
  // A replica lags, loads its data, or is otherwise unfit when the leader selects one.
  [9, { events: null, target: 'replica', peer: 'master', kinds: CUTS, length: 'failover' }],
  [2, { events: null, target: 'replica', peer: 'replica', kinds: ['config-set', 'bad-auth', 'replicaof'], length: 'failover' }],
  [1, { events: null, target: 'replica', peer: 'sentinels', kinds: [...OUTAGES, ...CUTS, 'link'] }],
  [2, { events: ['+sdown', '+odown'], target: 'replica', kinds: [...RESTARTS, 'shutdown', 'restore'], length: 'brief', needsRetry: true }],
  [3, { events: null, target: 'replica', kinds: ['pause'], length: 'failover' }],
  // The master is busy or in trouble when it fails.
  [3, { events: null, target: 'master', kinds: ['disk', 'disk', 'wait', 'wait', 'save', 'client-pause', 'handover'], length: 'failover' }],
  [2, { events: ['+sdown', '+promoted-slave', '+failover-end'], target: 'successor', kinds: ['wait', 'disk'] }],
  [3, { events: ['+failover-end'], target: 'successor', kinds: ['disk'], length: 'failover', withinMs: 5000 }],
  // A Sentinel misses the failover, or takes part with another state.
  [2, { events: null, target: 'sentinel', peer: 'sentinels', kinds: [...OUTAGES, ...CUTS], length: 'failover' }],
  [2, { events: null, target: 'sentinel', kinds: [...ON_SENTINEL, ...RESTARTS] }],
  [3, { events: ['+sdown', ...ELECTION], target: 'emitter', peer: 'sentinels', kinds: [...OUTAGES, ...CUTS, 'link'], needsRetry: true }],
  [4, { events: SENTINEL_EVENTS, target: 'emitter', kinds: RESTARTS, length: 'brief', needsRetry: true }],
  [3, { events: SENTINEL_EVENTS, target: 'emitter', kinds: ON_SENTINEL, needsRetry: true }],
  [1, { events: SENTINEL_EVENTS, target: 'emitter', kinds: ['clock'], needsRetry: true }],
  [1, { events: SENTINEL_EVENTS, target: 'sentinel', kinds: [...ON_SENTINEL, ...OUTAGES] }],
  [3, { events: ['+elected-leader'], target: 'emitter', kinds: ['kill'], needsRetry: true }],
  [3, { events: [...PROMOTION, ...RECONFIGURATION], target: 'emitter', kinds: OUTAGES, needsRetry: true }],
  // A replica does not follow the leader.
  [3, { events: PROMOTION.slice(1), target: 'subject', peer: 'emitter', kinds: [...OUTAGES, ...CUTS, 'client-pause'], length: 'failover', needsRetry: true }],
  [2, { events: [...PROMOTION.slice(1), ...RECONFIGURATION], target: 'successor', kinds: [...RESTARTS, ...ON_SERVER], length: 'brief', needsRetry: true }],
  [2, { events: ['+failover-state-wait-promotion'], target: 'replica', peer: 'successor', kinds: [...CUTS, 'bad-auth', 'client-pause'], length: 'failover' }],
  [2, { events: ['+slave-reconf-sent', '+slave-reconf-inprog', '+convert-to-slave'], target: 'subject', peer: 'emitter', kinds: [...OUTAGES, ...CUTS, ...ON_SERVER] }],
  [1, { events: ['+failover-state-wait-promotion'], target: 'replica', peer: 'emitter', kinds: CUTS, length: 'failover' }],
  [2, { events: ['+failover-state-wait-promotion'], target: 'replica', kinds: ['replicaof'] }],
  // A setting changes before the failover, or a command reaches a server in the role that it has just left.
  [2, { events: null, target: 'master', kinds: ['config-set', 'replicaof'] }],
  [2, { events: null, target: 'sentinel', kinds: ['set'] }],
  [2, { events: ['role-changed'], target: 'emitter', kinds: ['wait', 'handover', 'replicaof', 'config-set'] }],
  // An operator demotes the master without Sentinel.
  [3, { events: ['+failover-end'], target: 'successor', peer: 'replica', kinds: ['replicaof', 'handover'], withinMs: 5000 }],
  // Replication under the new master.
  [1, { events: ['full-resync-started', 'bgsave-for-sync'], target: 'successor', kinds: [...OUTAGES, 'client-kill'], withinMs: 2000 }],
  [3, { events: RESYNC, target: 'emitter', peer: 'successor', kinds: [...RESTARTS, ...CUTS, ...ON_SERVER], withinMs: 2000 }],
  [2, { events: ['+failover-end'], target: 'replica', kinds: [...RESTARTS, 'shutdown', 'client-kill'], length: 'brief', withinMs: 15_000 }],
  [1, { events: ['+failover-end'], target: 'successor', kinds: [...RESTARTS, 'shutdown', 'handover'], length: 'brief', withinMs: 15_000 }],
];

export const FAILOVER_STEPS: readonly FailoverStep[] = WEIGHTED_STEPS.flatMap(([weight, step]) =>
  Array<FailoverStep>(weight).fill(step),
);
