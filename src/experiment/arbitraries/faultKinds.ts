/** The kinds of random faults. */

import { lookUp } from '../../../models/lookUp.ts';
import type { Deployment } from '../../domain/deployment/deployment.ts';
import {
  ACTION_NAMES,
  type ActionName,
  actionRowOf,
  changesMembership,
  isPodAction,
  type MembershipAction,
  POD_ACTION_NAMES,
  type PodActionName,
} from '../../domain/scenario/actionTable.ts';
import { FAULT_BY_WORD, type FaultWord } from '../../domain/scenario/faultTable.ts';
import { isOperation, type OperationName } from '../../domain/scenario/operations.ts';

/** Faults that only an operator's command causes. */
export const OPERATOR_KINDS = [
  'failover',
  /** A server restarts from an RDB backup. */
  'restore',
  'shutdown',
  'save',
  'client-kill',
  'config-set',
  'replicaof',
  /** The next four are SENTINEL SET, RESET, REMOVE with a later MONITOR, and SIMULATE-FAILURE. */
  'set',
  'reset',
  'remove',
  'crash-after',
  'client-pause',
  /** A write, and then WAIT on the same connection. */
  'wait',
  /** The FAILOVER command of a server. */
  'handover',
  /** A replica has wrong credentials for a while, so it accepts REPLICAOF but cannot sync. */
  'bad-auth',
  /** SENTINEL CONFIG SET and FLUSHCONFIG. */
  'sentinel-config',
  /** A node restarts while other containers start, which take its address if that is dynamic. */
  'new-address',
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
  /** The next four are repairs without a matching fault, so they may end another fault early. */
  'start',
  'resume',
  'rejoin',
  'heal',
  /** Changes the network conditions between two nodes or host groups only. */
  'link',
  ...OPERATOR_KINDS,
] as const;

/**
 * Timeline actions that also serve as fault kinds: all but those that need a command line or a
 * password, those that need pods or change the members, and the operations.
 */
type ActionKind = Exclude<ActionName, CommandAction | PodActionName | OperationName | MembershipAction>;
type CommandAction = 'command' | 'redis-cli' | 'login';
const COMMAND_ACTIONS: readonly ActionName[] = ['command', 'redis-cli', 'login'] satisfies CommandAction[];
export type FaultKind = (typeof KINDS)[number] | ActionKind | PodActionName;

const isActionKind = (name: ActionName): name is ActionKind =>
  !COMMAND_ACTIONS.includes(name) && !isPodAction(name) && !isOperation(name) && !changesMembership(name);

/**
 * All fault kinds without pods, simplest first, because shrinking moves towards the first. Actions missing from `KINDS`
 * come last.
 */
export const FAULT_KINDS: readonly FaultKind[] = [
  ...new Set<FaultKind>([...KINDS, ...ACTION_NAMES.filter(isActionKind)]),
];

export const POD_KINDS: readonly FaultKind[] = POD_ACTION_NAMES;

/** The fault kinds that can happen to a deployment. A pod has no time in which an RDB file could be restored. */
export function faultKindsFor({ kubernetes }: Deployment): readonly FaultKind[] {
  return kubernetes === undefined
    ? FAULT_KINDS
    : [...POD_KINDS, ...FAULT_KINDS.filter((kind) => kind !== 'restore' && kind !== 'new-address')];
}

export const ALL_KINDS: readonly FaultKind[] = [...FAULT_KINDS, ...POD_KINDS];

/** The kinds that end the precondition `unattended`. */
export const ATTENDED_KINDS: readonly FaultKind[] = [
  ...OPERATOR_KINDS,
  ...ALL_KINDS.filter((kind) => actionRowOf(kind).isAttended),
  'sleep',
];

/** The words that stand for several kinds, or for a kind with another name. */
export const FAULT_GROUPS: Readonly<Record<string, readonly FaultKind[]>> = {
  ...Object.fromEntries(
    [...FAULT_BY_WORD]
      .filter(([word]) => !ALL_KINDS.some((kind) => kind === word))
      .map(([word, { kinds }]) => [word, kinds]),
  ),
  operator: OPERATOR_KINDS,
};

export type FaultGroup = FaultWord | 'operator';

export function withoutGroups<Kind extends string>(
  words: readonly (Kind | FaultGroup)[],
): (Kind | FaultKind)[] {
  return words.flatMap((word): readonly (Kind | FaultKind)[] => lookUp(FAULT_GROUPS, word) ?? [word as Kind]);
}
