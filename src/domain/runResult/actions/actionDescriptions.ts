/** How each timeline action is described: in a run result, to a person, and as a fault or a repair. */

import { durationText } from '../../../util/text/durations.ts';
import { formatList } from '../../../util/text/format.ts';
import { shownCliArgs } from '../../redis-cli/shownArgs.ts';
import {
  type ActionMeaning,
  is,
  type Predicate,
  predicateText,
  regular,
} from '../../scenario/actionMeaning.ts';
import type { Action, ActionOf } from '../../scenario/actionSyntax.ts';
import type { ActionName, PodActionName } from '../../scenario/actionTable.ts';
import { rateText } from '../../scenario/byteRates.ts';
import type { LinkConditions } from '../../scenario/networkConditions.ts';
import { ALL_NODES, type OperationName } from '../../scenario/operations.ts';
import { shownCommand, shownLine } from '../../shown/shownCommand.ts';
import type { RunAction } from '../runDocument.ts';

/** The node names that an action applies to: one group, two for a link, or none for all nodes. */
export type TargetGroups = readonly (readonly string[])[];

export interface ActionDescription<V extends Action> {
  /** Returns the arguments to record in a run result. Default: the names of the first group. */
  recordedArgs?(action: V, groups: TargetGroups): RunAction['args'];
  /** Formats the action as an instruction, such as `kill r1 (SIGKILL)`. */
  instruction(action: V): string;
  readonly meanings: readonly [ActionMeaning, ...ActionMeaning[]];
  /** Replaces the texts of the meaning if the action affected pods. A graceful end takes time there, as does a start. */
  readonly onPods?: ActionWording & Pick<ActionMeaning, 'life'>;
}

type ActionWording = Pick<ActionMeaning, 'description' | 'predicate' | 'partText' | 'aside'>;

const ofNode = (predicate: Predicate, aside = ''): ActionWording => ({
  description: predicateText(predicate, 1) + aside,
  predicate,
  aside,
});

const ofPart = (partText: string, aside = ''): ActionWording => ({
  description: `its ${partText}${aside}`,
  predicate: undefined,
  partText,
  aside,
});

const CRASHES: Predicate = ['crashes', 'crash', ''];

const between = ([left, right]: TargetGroups, link: string) =>
  `${formatList(left!)} ${link} ${formatList(right!)}`;

function cutDescription<V extends ActionOf<'cut' | 'cut-one-way'>>(
  instruction: (action: V) => string,
  meaning: Pick<ActionMeaning, 'description' | 'brief'>,
): ActionDescription<V> {
  return {
    recordedArgs: (_, groups) => groups,
    instruction,
    meanings: [{ effect: 'fault', endedBy: 'heal', meanwhile: 'was partitioned', ...meaning }],
  };
}

/** A fault that Kubernetes repairs by itself. */
function podFault<V extends ActionOf<PodActionName>>(
  instruction: string,
  meaning: Omit<ActionMeaning, 'effect' | 'endedBy' | 'meanwhile'> & { readonly meanwhile: string },
): ActionDescription<V> {
  return {
    instruction: ({ target }) => `${instruction} ${formatList(target)}`,
    meanings: [{ effect: 'fault', endedBy: null, ...meaning }],
  };
}

/** A run result has the steps of an operation, such as `stop` and `start`, in its place. */
function operation<V extends ActionOf<OperationName>>(
  verb: string,
  predicate: Predicate,
): ActionDescription<V> {
  return {
    instruction: ({ target }) => `${verb} ${target.includes(ALL_NODES) ? 'all nodes' : formatList(target)}`,
    meanings: [
      {
        effect: 'fault',
        endedBy: null,
        ...ofNode(predicate),
        plainPredicate: predicate,
        meanwhile: 'was restarted',
        brief: 'restart',
      },
    ],
  };
}

export const ACTION_DESCRIPTIONS: { readonly [Name in ActionName]: ActionDescription<ActionOf<Name>> } = {
  kill: {
    instruction: ({ target }) => `kill ${formatList(target)} (SIGKILL)`,
    onPods: { ...ofPart('pod is killed', ' (SIGKILL, no hooks)'), life: 'ends' },
    meanings: [
      {
        effect: 'fault',
        endedBy: 'start',
        ...ofNode(CRASHES, ' (SIGKILL)'),
        plainPredicate: CRASHES,
        meanwhile: 'was down',
        brief: 'crash',
        life: 'ends',
      },
    ],
  },
  stop: {
    instruction: ({ target }) => `stop ${formatList(target)} (SIGTERM)`,
    onPods: ofPart('pod is deleted', ', and is not replaced yet'),
    meanings: [
      {
        effect: 'fault',
        endedBy: 'start',
        ...ofNode(is('shut down'), ' (SIGTERM)'),
        plainPredicate: is('shut down'),
        meanwhile: 'was down',
        brief: 'stops',
        life: 'ends',
      },
    ],
  },
  start: {
    instruction: ({ target }) => `start ${formatList(target)}`,
    onPods: ofPart('pod may start again'),
    meanings: [{ effect: 'repair', ...ofNode(regular('restart')), brief: 'starts', life: 'begins' }],
  },
  pause: {
    instruction: ({ target }) => `pause ${formatList(target)}`,
    meanings: [
      {
        effect: 'fault',
        endedBy: 'resume',
        ...ofNode(is('paused'), ' (SIGSTOP)'),
        plainPredicate: is('paused'),
        meanwhile: 'was paused',
        brief: 'paused',
        life: 'ends',
      },
    ],
  },
  resume: {
    instruction: ({ target }) => `resume ${formatList(target)}`,
    meanings: [
      { effect: 'repair', ...ofNode(regular('resume'), ' (SIGCONT)'), brief: 'resumed', life: 'begins' },
    ],
  },
  isolate: {
    instruction: ({ target }) => `partition ${formatList(target)} from all other nodes`,
    meanings: [
      {
        effect: 'fault',
        endedBy: 'rejoin',
        ...ofNode(is('partitioned from all other nodes')),
        plainPredicate: is('partitioned'),
        meanwhile: 'was partitioned from all other nodes',
        brief: 'no net',
      },
    ],
  },
  rejoin: {
    instruction: ({ target }) => `reconnect ${formatList(target)}`,
    meanings: [{ effect: 'repair', ...ofNode(regular('rejoin', ' the network')), brief: 'rejoins' }],
  },
  cut: cutDescription(({ groups }) => `partition ${between(groups, 'from')}`, {
    description: 'network partition',
    brief: 'split',
  }),
  'cut-one-way': cutDescription(({ groups }) => `drop packets from ${between(groups, 'to')}`, {
    description: 'one-way network partition',
    brief: 'one-way',
  }),
  heal: {
    recordedArgs: (_, groups) => groups,
    instruction: ({ groups }) =>
      groups === null ? 'heal all partitions' : `heal the partition between ${between(groups, 'and')}`,
    meanings: [{ effect: 'repair', description: 'the partition heals', brief: 'heal' }],
  },
  command: {
    recordedArgs: ({ words }, [names = []]) => [...names, ...shownCommand(words)],
    instruction: ({ target, words }) => `send ${shownLine(shownCommand(words))} to ${formatList(target)}`,
    meanings: [{ effect: 'change', ...ofNode(regular('receive', ' a command')), brief: 'command' }],
  },
  'redis-cli': {
    instruction: ({ target, words }) =>
      `on ${formatList(target)}: ${shownLine(['redis-cli', ...shownCliArgs(words)])}`,
    meanings: [{ effect: 'change', ...ofNode(regular('run', ' redis-cli')), brief: 'command' }],
  },
  network: {
    recordedArgs: () => [],
    instruction({ between: groups, conditions }) {
      const where = groups === null ? '' : ` between ${between(groups, 'and')}`;
      return `network${where}: ${conditionsText(conditions)}`;
    },
    meanings: [{ effect: 'change', description: 'network conditions change', brief: 'network' }],
  },
  clock: {
    recordedArgs: ({ byUs }, [names = []]) => [...names, byUs / 1000],
    instruction: ({ target, byUs }) => `the clock of ${formatList(target)} jumps by ${durationText(byUs)}`,
    meanings: [{ effect: 'other', ...ofPart('wall clock jumps'), brief: 'clock' }],
  },
  restore: {
    recordedArgs: ({ backup }, [names = []]) => [...names, backup],
    instruction: ({ target, backup }) => `restore ${formatList(target)} from RDB backup ${backup}`,
    meanings: [{ effect: 'other', ...ofPart('data is replaced by an RDB backup'), brief: 'restore' }],
  },
  'power-off': {
    instruction: ({ target, wholeHost }) =>
      `power off ${wholeHost ? 'the host of ' : ''}${formatList(target)}`,
    onPods: { ...ofPart('Kubernetes node loses power'), life: 'ends' },
    meanings: [
      {
        effect: 'fault',
        endedBy: 'start',
        ...ofNode(regular('lose', ' power and any data not synced to disk')),
        plainPredicate: regular('lose', ' power'),
        meanwhile: 'was down',
        brief: 'off',
        life: 'ends',
      },
    ],
  },
  disk: {
    recordedArgs: ({ full }, [names = []]) => [...names, full ? 'full' : 'writable'],
    instruction: ({ target, full }) =>
      `the disk of ${formatList(target)} ${full ? 'is full' : 'has free space again'}`,
    meanings: [
      {
        when: 'full',
        effect: 'fault',
        endedBy: 'disk',
        ...ofNode(regular('run', ' out of disk space')),
        meanwhile: 'could not write to its disk',
        brief: 'disk',
      },
      {
        when: 'writable',
        effect: 'repair',
        ...ofNode(['has', 'have', ' free disk space again']),
        brief: 'disk',
      },
    ],
  },
  names: {
    recordedArgs({ afterUs }, [names = []]) {
      if (afterUs === null) return [...names, 'resolvable'];
      return [...names, 'unresolvable', ...(afterUs === 0 ? [] : [durationText(afterUs)])];
    },
    instruction({ target, afterUs }) {
      if (afterUs === null) return `the hostname of ${formatList(target)} resolves again`;
      const slowly = afterUs === 0 ? '' : `, and each lookup takes ${durationText(afterUs)}`;
      return `the hostname of ${formatList(target)} does not resolve${slowly}`;
    },
    meanings: [
      {
        when: 'unresolvable',
        effect: 'fault',
        endedBy: 'names',
        ...ofPart('hostname stops resolving'),
        meanwhile: 'could not be resolved',
        brief: 'DNS',
      },
      { when: 'resolvable', effect: 'repair', ...ofPart('hostname resolves again'), brief: 'DNS' },
    ],
  },
  'crash-container': podFault('kill the container of', {
    ...ofPart('container crashes', ' (SIGKILL)'),
    plainPredicate: ['has', 'have', ' a container crash'],
    meanwhile: 'was down',
    brief: 'crash',
    life: 'ends',
  }),
  'delete-pod': podFault('delete the pod of', {
    ...ofPart('pod is deleted'),
    plainPredicate: is('deleted'),
    meanwhile: 'was deleted',
    brief: 'delete',
  }),
  drain: podFault('drain the Kubernetes node of', {
    ...ofPart('Kubernetes node is drained'),
    plainPredicate: is('drained'),
    meanwhile: 'was drained',
    brief: 'drain',
  }),
  rollout: podFault('start a rolling update of', {
    ...ofPart('workload gets a rolling update'),
    plainPredicate: regular('get', ' a rolling update'),
    meanwhile: 'got a rolling update',
    brief: 'rollout',
  }),
  restart: operation('restart', is('restarted')),
  recreate: operation('recreate', is('recreated')),
  'rolling-restart': operation('start a rolling restart of', regular('get', ' a rolling restart')),
  'rolling-reboot': operation('start rebooting the hosts of', is('rebooted host by host')),
  deploy: operation('start deploying', is('deployed again')),
  'add-node': {
    instruction: ({ target }) => `add ${formatList(target)}`,
    onPods: ofPart('pod is added'),
    meanings: [
      {
        effect: 'change',
        ...ofNode(is('added')),
        plainPredicate: is('added'),
        brief: 'added',
        life: 'begins',
      },
    ],
  },
  'remove-node': {
    instruction: ({ target }) => `remove ${formatList(target)}`,
    onPods: ofPart('pod is removed permanently'),
    meanings: [
      {
        effect: 'fault',
        endedBy: 'start',
        ...ofNode(is('removed permanently'), ' (SIGTERM)'),
        plainPredicate: is('removed'),
        meanwhile: 'was removed',
        brief: 'removed',
        life: 'ends',
      },
    ],
  },
  login: {
    instruction: ({ target }) => `restart ${formatList(target)} with a new login`,
    meanings: [{ effect: 'change', ...ofNode(regular('get', ' a new login')), brief: 'login' }],
  },
};

export function conditionsText({
  latencyUs,
  jitterUs,
  lossPerMillion,
  bandwidthBytesPerSecond,
}: LinkConditions): string {
  const parts: string[] = [];
  if (latencyUs !== undefined) parts.push(`latency ${durationText(latencyUs)}`);
  if (jitterUs !== undefined) parts.push(`jitter ${durationText(jitterUs)}`);
  if (lossPerMillion !== undefined) parts.push(`loss ${lossPerMillion / 10_000} %`);
  if (bandwidthBytesPerSecond !== undefined) parts.push(`bandwidth ${rateText(bandwidthBytesPerSecond)}`);
  return parts.join(', ');
}

export const actionDescriptionOf = (action: Action) =>
  ACTION_DESCRIPTIONS[action.do] as ActionDescription<Action>;

/** Returns the arguments that a run result records for an action applied to these groups. */
export function recordedArgsOf(action: Action, groups: TargetGroups): RunAction['args'] {
  return actionDescriptionOf(action).recordedArgs?.(action, groups) ?? groups[0] ?? [];
}
