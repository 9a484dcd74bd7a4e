/** How each action is written in words, and the timeline entry that the words stand for. */

import type { Deployment } from '../../domain/deployment/deployment.ts';
import {
  ACTION_NAMES,
  type ActionName,
  isActionName,
  isEndedByStart,
  MEMBERSHIP_ACTIONS,
} from '../../domain/scenario/actionTable.ts';
import {
  ASSUMED_LOSS_PERCENT,
  FAULT_BY_WORD,
  FAULTS,
  isFaultName,
  STANDARD_FAULT_WORDS,
} from '../../domain/scenario/faultTable.ts';
import { isOperation, OPERATION_NAMES } from '../../domain/scenario/operations.ts';
import { typoSuggestion } from '../../util/parsing/typoSuggestion.ts';
import { parseDuration, withShortUnits } from '../../util/text/durations.ts';
import { splitRedisArgs } from '../../util/text/redisCliQuoting.ts';
import { shownValue } from '../../util/text/shownWords.ts';
import { initialNodesOf, otherNodesOf } from './faultTargets.ts';
import { listOf, rejectFault, splitTimes } from './faultWords.ts';

interface FaultPhrase {
  /** The first word, as it was written. */
  readonly kind: string;
  /** Its key in a timeline. */
  readonly key: string;
  /** The further words, without the times. */
  readonly words: readonly string[];
  readonly deployment: Deployment;
  readonly mayRolesHaveMoved: boolean;
  readonly restarts: boolean;
}

export type RawEntry = Record<string, unknown>;

interface ActionForm {
  /** An example of what must follow the target. */
  readonly argument?: string;
  read(fault: FaultPhrase): RawEntry;
}

/** The actions on nodes. `login` acts on a client, and is written as a timeline entry. */
export const FAULT_KINDS: readonly string[] = [...new Set([...FAULT_BY_WORD.keys(), ...ACTION_NAMES])].filter(
  (kind) => kind !== 'login',
);

function targetOf({ kind, words }: FaultPhrase): string[] {
  const names = words.filter((word) => word !== 'from').flatMap(listOf);
  if (names.length === 0) rejectFault(`${kind} needs a target`);
  return names;
}

/** Null unless the fault names both sides, as `A from B` or `A B`. */
function namedSidesOf({ words }: FaultPhrase, separator = 'from'): string[][] | null {
  const index = words.slice(0, -1).indexOf(separator, 1);
  const sides = index === -1 ? words.map((word) => [word]) : [words.slice(0, index), words.slice(index + 1)];
  const named = sides
    .map((side) => side.filter((word) => word !== 'from').flatMap(listOf))
    .filter((side) => side.length > 0);
  return named.length === 2 ? named : null;
}

function sidesOf(fault: FaultPhrase): string[][] {
  const target = targetOf(fault);
  return namedSidesOf(fault) ?? [target, otherNodesOf(target, fault.deployment, fault.mayRolesHaveMoved)];
}

function readOnTarget(fault: FaultPhrase): RawEntry {
  const { key, words, deployment, restarts, mayRolesHaveMoved } = fault;
  if (words.length === 0 && isOperation(key)) return { [key]: 'all' };
  if (!restarts && key !== 'down') return { [key]: targetOf(fault) };
  const nodes = targetOf(fault).flatMap((name) => {
    if (key === 'down' && name === '@sentinels') return deployment.sentinels.map((each) => each.name);
    return initialNodesOf(name, deployment, mayRolesHaveMoved);
  });
  return { [key]: nodes };
}

function readPartition(fault: FaultPhrase): RawEntry {
  const sides = namedSidesOf(fault);
  if (sides !== null && (fault.key === 'partition' || fault.words.includes('from')))
    return { partition: sides };
  return readOnTarget(fault);
}

function readOneWayCut(fault: FaultPhrase): RawEntry {
  const target = targetOf(fault);
  if (target.length === 2) return { 'cut-one-way': target };
  return { 'cut-one-way': namedSidesOf(fault, 'to') ?? sidesOf(fault) };
}

function readHeal(fault: FaultPhrase): RawEntry {
  if (['', 'all'].includes(fault.words.join())) return { heal: 'all' };
  const sides = namedSidesOf(fault) ?? targetOf(fault);
  if (sides.length !== 2)
    rejectFault('heal needs all, or both sides of a partition; rejoin ends the partition of one target', {
      expected: 'heal all, or heal TARGET from TARGET',
    });
  return { heal: sides };
}

function readFailover({ words }: FaultPhrase): RawEntry {
  if (words.some((word) => word !== '@master')) rejectFault('the target of a failover is always @master');
  return { failover: true };
}

function unquoted(word: string): string[] {
  if (!/^["']/.test(word)) return [word];
  return splitRedisArgs(word) ?? [word];
}

/** Unlike most names of nodes, a command or an option of redis-cli has no digit and no inner dash. */
const COMMAND_START = /^(?:[a-zA-Z]+$|[A-Z_.]+$|-|["'][a-zA-Z]+[ "'])/;

/** The server judges the words of the command, and a run warns if it rejects them. */
function readCommand(fault: FaultPhrase): RawEntry {
  const { kind, key, words, deployment } = fault;
  if (key === 'failover') return readFailover(fault);
  const nodes = [...deployment.redis, ...deployment.sentinels].map(({ name }) => name);
  const listed = listOf(words[0] ?? '').filter((name) => name !== 'sentinel' && nodes.includes(name));
  const items = words.flatMap(listOf);
  const start = items.findIndex(
    (item, index) => index > 0 && COMMAND_START.test(item) && !listed.includes(item),
  );
  if (items.length < (key === 'redis-cli' ? 1 : 2))
    rejectFault(`${kind} needs a target and a command`, { expected: `${kind} TARGET COMMAND [at TIME]` });
  // A renamed command may look like the name of a node, so only a real target continues the first word.
  const first = start === -1 && words.length === 1 ? items.slice(0, 1) : listOf(words[0]!);
  const further = items.slice(first.length, start);
  const isKnown = start !== -1 && further.every((name) => name.startsWith('@') || nodes.includes(name));
  const target = isKnown ? items.slice(0, start) : first;
  // Commas separate the arguments only if one is next to the name of the command.
  const wordIndex = words.indexOf(items[target.length]!, 1);
  const written = wordIndex === -1 ? items.slice(target.length) : words.slice(wordIndex);
  const [name = '', ...args] = written.flatMap(unquoted);
  const names = target.flatMap(unquoted);
  const command = [...(splitRedisArgs(name) ?? [name]), ...args];
  if (names.length === 1) return { [key]: [names[0], ...command] };
  // A `redis-cli` entry has one target.
  return { command: [names, ...command] };
}

function readNetwork(fault: FaultPhrase): RawEntry {
  const conditions: RawEntry = {};
  const words: string[] = [];
  const text = withShortUnits(fault.words.join(' '))
    .replace(/ %/g, '%')
    .replace(/\s*,\s*/g, ',')
    .replace(/,(?=\w+=)/g, ' ');
  for (const word of text.match(/\S+/g) ?? []) {
    const [name = '', value] = word.replace(/^(?=[^=]+%$)/, 'loss=').split(/=(.*)/);
    if (/^\d*\.?\d+$/.test(word)) rejectFault('a number has no unit');
    if (value === undefined) words.push(word);
    else if (Object.hasOwn(conditions, name)) rejectFault(`${name} is given twice`);
    else conditions[name] = value;
  }
  if (fault.kind !== 'network') conditions.loss ??= `${ASSUMED_LOSS_PERCENT}%`;
  if (Object.keys(conditions).length === 0) rejectFault('network needs a latency, jitter, loss or bandwidth');
  if (words.join() === 'all') return { network: conditions };
  return { network: { between: sidesOf({ ...fault, words }), ...conditions } };
}

function readClock(fault: FaultPhrase): RawEntry {
  const index = fault.words.indexOf('by');
  if (index === -1) rejectFault('clock needs "by" and the time by which it moves');
  const by = fault.words
    .slice(index + 1)
    .join('')
    .replace(/^\+/, '');
  return { clock: { node: targetOf({ ...fault, words: fault.words.slice(0, index) }), by } };
}

const COMMAND: ActionForm = { argument: 'CLIENT PAUSE 9000', read: readCommand };

/** Any other action takes just a target. */
const FORMS: Partial<Record<ActionName, ActionForm>> = {
  isolate: { read: readPartition },
  cut: { read: (fault) => ({ cut: sidesOf(fault) }) },
  'cut-one-way': { read: readOneWayCut },
  heal: { read: readHeal },
  command: COMMAND,
  'redis-cli': COMMAND,
  network: { argument: 'latency=200ms', read: readNetwork },
  clock: { argument: 'by 5s', read: readClock },
  login: {
    read: () =>
      rejectFault('login is written as a timeline entry', {
        expected: 'login: { client: NAME, password: PASSWORD } at TIME',
      }),
  },
  disk: { read: (fault) => ({ disk: { node: targetOf(fault), full: true } }) },
  names: { read: (fault) => ({ names: { unresolvable: targetOf(fault) } }) },
};

function timelineKeyOf(kind: string): string {
  const fault = FAULT_BY_WORD.get(kind);
  if (fault === undefined || isActionName(kind)) return kind;
  return isFaultName(fault.name) ? fault.name : fault.action;
}

export function actionOf(kind: string): ActionName | undefined {
  const key = timelineKeyOf(kind);
  if (isFaultName(key)) return FAULTS[key].action;
  return isActionName(key) ? key : undefined;
}

export function exampleArgumentOf(kind: string): string {
  if (!isActionName(kind)) return '';
  return FORMS[kind]?.argument ?? '';
}

/**
 * The timeline entry of a fault in words, as a scenario file would write it.
 * @param initialRolesUntilUs Up to this time, each node has the role that its files give it.
 */
export function readWords(text: string, deployment: Deployment, initialRolesUntilUs: number): RawEntry {
  const {
    words: [kind = '', ...words],
    times,
  } = splitTimes(text);
  const action = actionOf(kind);
  if (action === undefined)
    rejectFault(`unknown fault ${shownValue(kind, FAULT_KINDS)}`, {
      expected: `one of ${[...STANDARD_FAULT_WORDS, 'command', ...OPERATION_NAMES, ...MEMBERSHIP_ACTIONS].join(', ')}`,
      hint: typoSuggestion(kind, FAULT_KINDS),
    });
  const read = FORMS[action]?.read ?? readOnTarget;
  const mayRolesHaveMoved = parseDuration(times.at ?? '0s')! > initialRolesUntilUs;
  const restarts = times.for !== undefined && isEndedByStart(action);
  return {
    ...times,
    ...read({ kind, key: timelineKeyOf(kind), words, deployment, mayRolesHaveMoved, restarts }),
  };
}
