/** What random faults are made of. */
import { ACTION_NAMES, type ActionName } from '../../domain/scenario/actionSyntax.ts';

/** What operators type: nothing of it happens by itself. */
export const OPERATOR_KINDS = [
  'failover',
  /** A server comes back from an RDB backup. */
  'restore',
  'shutdown',
  'save',
  'client-kill',
  'config-set',
  'replicaof',
  /** SENTINEL SET, RESET, REMOVE with a later MONITOR, SIMULATE-FAILURE. */
  'set',
  'reset',
  'remove',
  'crash-after',
] as const;

const KINDS = [
  'kill-master',
  'kill',
  'pause',
  'isolate',
  'cut',
  'cut-one-way',
  'stop',
  'power-off',
  'network',
  'clock',
  'disk',
  'names',
  'sleep',
  'failover',
  /** One that has not been asked for by anything before: it may end what another fault began. */
  'start',
  'resume',
  'rejoin',
  'heal',
  /** Conditions between two places, not of the whole network. */
  'link',
  ...OPERATOR_KINDS,
] as const;

/** Verbs that hit somebody; the others have words of their own. */
type VerbKind = Exclude<ActionName, Typed>;
type Typed = 'command' | 'redis-cli';
const TYPED: readonly ActionName[] = ['command', 'redis-cli'] satisfies Typed[];
export type FaultKind = (typeof KINDS)[number] | VerbKind;

const isVerbKind = (name: ActionName): name is VerbKind => !TYPED.includes(name);

/** The kinds of faults, from the plainest to the oddest: shrinking goes towards the first. Verbs that have no place in the list come last. */
export const FAULT_KINDS: readonly FaultKind[] = [
  ...new Set<FaultKind>([...KINDS, ...ACTION_NAMES.filter(isVerbKind)]),
];

const DEATHS: readonly FaultKind[] = ['kill-master', 'kill', 'power-off', 'start'];
const PAUSES_AND_CUTS: readonly FaultKind[] = [
  'pause',
  'isolate',
  'cut',
  'cut-one-way',
  'stop',
  'network',
  'clock',
  'resume',
  'rejoin',
  'heal',
  'link',
];

export type DrawnArena = 'always' | 'unattended' | 'calm';

/** Many laws are judged only where no operator acts, or where processes do no more than die and start (properties/arena.ts). */
export const KINDS_BY_ARENA: Readonly<Record<DrawnArena, readonly FaultKind[]>> = {
  always: FAULT_KINDS,
  unattended: [...DEATHS, ...PAUSES_AND_CUTS],
  calm: DEATHS,
};
