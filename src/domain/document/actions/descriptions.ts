/** How each timeline action is described: in a run result, to a person, and as a fault or a repair. */
import { durationText } from '../../../util/text/durations.ts';
import { list } from '../../../util/text/numbers.ts';
import { quoted } from '../../../util/text/shellCommand.ts';
import type { Action, ActionName, ActionOf } from '../../scenario/actionSyntax.ts';
import type { LinkConditions } from '../../scenario/conditions.ts';
import type { Meaning } from '../../scenario/meaning.ts';
import type { RunAction } from '../runDocument.ts';

/** The node names that an action applies to: one group, two for a link, or none for all nodes. */
export type Groups = readonly (readonly string[])[];

export interface ActionDescription<V extends Action> {
  /** Returns the arguments to record in a run result. Default: the names of the first group. */
  told?(action: V, groups: Groups): RunAction['args'];
  /** The action also affects the other nodes on the machines of its targets. */
  readonly isOnMachines?: true;
  /** Formats the action as an instruction, such as `kill r1 (SIGKILL)`. */
  order(action: V): string;
  readonly means: readonly [Meaning, ...Meaning[]];
}

const between = ([left, right]: Groups, link: string) => `${list(left!)} ${link} ${list(right!)}`;

function cutDescription<V extends ActionOf<'cut' | 'cut-one-way'>>(
  instruction: (action: V) => string,
  meaning: Pick<Meaning, 'happens' | 'brief'>,
): ActionDescription<V> {
  return {
    told: (_, groups) => groups,
    isOnMachines: true,
    order: instruction,
    means: [{ effect: 'fault', endedBy: 'heal', meanwhile: 'was cut off', ...meaning }],
  };
}

export const ACTION_DESCRIPTIONS: { readonly [Name in ActionName]: ActionDescription<ActionOf<Name>> } = {
  kill: {
    order: ({ target }) => `kill ${list(target)} (SIGKILL)`,
    means: [
      {
        effect: 'fault',
        endedBy: 'start',
        happens: 'killed (SIGKILL): connections are reset',
        plainly: 'crashes',
        meanwhile: 'was down',
        brief: 'killed',
        life: 'ends',
      },
    ],
  },
  stop: {
    order: ({ target }) => `stop ${list(target)} (SIGTERM)`,
    means: [
      {
        effect: 'fault',
        endedBy: 'start',
        happens: 'told to stop (SIGTERM)',
        plainly: 'is shut down',
        meanwhile: 'was down',
        brief: 'stops',
        life: 'ends',
      },
    ],
  },
  start: {
    order: ({ target }) => `start ${list(target)}`,
    means: [{ effect: 'repair', happens: 'started again', brief: 'starts', life: 'begins' }],
  },
  pause: {
    order: ({ target }) => `pause ${list(target)}`,
    means: [
      {
        effect: 'fault',
        endedBy: 'resume',
        happens: 'frozen (SIGSTOP): connections stay',
        plainly: 'hangs',
        meanwhile: 'was frozen',
        brief: 'paused',
        life: 'ends',
      },
    ],
  },
  resume: {
    order: ({ target }) => `resume ${list(target)}`,
    means: [
      { effect: 'repair', happens: 'goes on where it was (SIGCONT)', brief: 'resumed', life: 'begins' },
    ],
  },
  isolate: {
    isOnMachines: true,
    order: ({ target }) => `cut ${list(target)} off from everyone`,
    means: [
      {
        effect: 'fault',
        endedBy: 'rejoin',
        happens: 'cut off from everyone, silently',
        plainly: 'is cut off',
        meanwhile: 'was cut off from everyone',
        brief: 'cut off',
      },
    ],
  },
  rejoin: {
    isOnMachines: true,
    order: ({ target }) => `rejoin ${list(target)}`,
    means: [{ effect: 'repair', happens: 'reaches everyone again', brief: 'rejoins' }],
  },
  cut: cutDescription(({ groups }) => `cut ${between(groups, 'from')}`, {
    happens: 'cut off, silently',
    brief: 'cut',
  }),
  'cut-one-way': cutDescription(({ groups }) => `cut the way from ${between(groups, 'to')}`, {
    happens: 'cut off in one direction, silently',
    brief: 'cut-one',
  }),
  heal: {
    told: (_, groups) => groups,
    isOnMachines: true,
    order: ({ groups }) => (groups === null ? 'heal every cut' : `heal ${between(groups, 'and')}`),
    means: [{ effect: 'repair', happens: 'the cut is healed', brief: 'heal' }],
  },
  command: {
    told: ({ words }, [names = []]) => [...names, ...words],
    order: ({ target, words }) => `${list(target)} is sent ${words.join(' ')}`,
    means: [{ effect: 'change', happens: 'sent a command', brief: 'command' }],
  },
  'redis-cli': {
    order: ({ target, words }) => `at ${list(target)}: ${['redis-cli', ...words].map(quoted).join(' ')}`,
    means: [{ effect: 'change', happens: 'a command line is used', brief: 'command' }],
  },
  network: {
    told: () => [],
    isOnMachines: true,
    order({ between: groups, conditions }) {
      const where = groups === null ? '' : ` between ${between(groups, 'and')}`;
      return `network${where}: ${conditionsText(conditions)}`;
    },
    means: [{ effect: 'change', happens: 'the network changes', brief: 'network' }],
  },
  clock: {
    told: ({ byUs }, [names = []]) => [...names, byUs / 1000],
    isOnMachines: true,
    order: ({ target, byUs }) => `the clock of ${list(target)} jumps by ${durationText(byUs)}`,
    means: [{ effect: 'other', happens: 'its wall clock jumps', brief: 'clock' }],
  },
  restore: {
    told: ({ backup }, [names = []]) => [...names, backup],
    order: ({ target, backup }) => `restore ${list(target)} from RDB backup ${backup}`,
    means: [{ effect: 'other', happens: 'its data is replaced by an RDB backup', brief: 'restore' }],
  },
  'power-off': {
    isOnMachines: true,
    order: ({ target }) => `power off ${list(target)}`,
    means: [
      {
        effect: 'fault',
        endedBy: 'start',
        happens: 'without power: what was not synced is gone',
        plainly: 'loses power',
        meanwhile: 'was down',
        brief: 'off',
        life: 'ends',
      },
    ],
  },
  disk: {
    told: ({ full }, [names = []]) => [...names, full ? 'full' : 'writable'],
    isOnMachines: true,
    order: ({ target, full }) => `the disk of ${list(target)} ${full ? 'is full' : 'has room again'}`,
    means: [
      {
        when: 'full',
        effect: 'fault',
        endedBy: 'disk',
        happens: 'out of disk space',
        meanwhile: 'could not write to its disk',
        brief: 'disk',
      },
      { when: 'writable', effect: 'repair', happens: 'has room on its disk again', brief: 'disk' },
    ],
  },
  names: {
    told({ afterUs }, [names = []]) {
      if (afterUs === null) return [...names, 'resolvable'];
      return [...names, 'unresolvable', ...(afterUs === 0 ? [] : [durationText(afterUs)])];
    },
    order({ target, afterUs }) {
      if (afterUs === null) return `the name of ${list(target)} resolves again`;
      const slowly = afterUs === 0 ? '' : `, and each look-up of it takes ${durationText(afterUs)}`;
      return `the name of ${list(target)} does not resolve${slowly}`;
    },
    means: [
      {
        when: 'unresolvable',
        effect: 'fault',
        endedBy: 'names',
        happens: 'can be resolved no longer',
        meanwhile: 'could not be resolved',
        brief: 'names',
      },
      { when: 'resolvable', effect: 'repair', happens: 'can be resolved again', brief: 'names' },
    ],
  },
};

function conditionsText({ latencyUs, jitterUs, lossPerMillion }: LinkConditions): string {
  const parts: string[] = [];
  if (latencyUs !== undefined) parts.push(`latency ${durationText(latencyUs)}`);
  if (jitterUs !== undefined) parts.push(`jitter ${durationText(jitterUs)}`);
  if (lossPerMillion !== undefined) parts.push(`loss ${lossPerMillion / 10_000} %`);
  return parts.join(', ');
}

export const descriptionOf = (action: Action) => ACTION_DESCRIPTIONS[action.do] as ActionDescription<Action>;

/** Returns the arguments that a run result records for an action applied to these groups. */
export function argumentsOf(action: Action, groups: Groups): RunAction['args'] {
  return descriptionOf(action).told?.(action, groups) ?? groups[0] ?? [];
}
