/**
 * Parses `sentinel monitor` and the per-master directives, validating in the same order as Sentinel
 * (S-CONF-2).
 */

import { isIP } from 'node:net';
import {
  defaultMonitoredMaster,
  type KnownReplica,
  type MonitoredMaster,
  type SentinelConfig,
} from '../../../../models/sentinel/config.ts';
import { MASTER_FIELDS, MASTER_SETTINGS, type MasterField } from './masterSettings.ts';

/**
 * Why a line is rejected: Sentinel's error message, the index of the offending word (0 is `sentinel`), and
 * the expected input.
 */
export interface DirectiveRefusal {
  readonly error: string;
  readonly word: number;
  readonly expected?: string;
}

/** A mutable master record, used during parsing. */
export type DraftMaster = { -readonly [K in keyof MonitoredMaster]: MonitoredMaster[K] };

/** A mutable Sentinel configuration, used during parsing. */
export type DraftSentinel = { -readonly [K in keyof SentinelConfig]: SentinelConfig[K] } & {
  masters: DraftMaster[];
};

export const NO_SUCH_MASTER = 'No such master with specified name.';
export const UNRESOLVED = "Can't resolve instance hostname.";
export const UNKNOWN_STATEMENT = 'Unrecognized sentinel configuration statement.';

const LONG_MAX = 2n ** 63n - 1n;
const INT_MAX = 2 ** 31 - 1;

/** The leading digits of a string; 0 if there are none. Epochs have 64 bits. */
export const epochOf = (text: string): number => Number(/^\s*([+-]?[0-9]{1,15})/.exec(text)?.[1] ?? 0) || 0;

/** Like `atoi` of glibc, which stops at the limits of 64 bits and then keeps the lower 32. */
export function atoi(text: string): number {
  const number = BigInt(/^\s*([+-]?[0-9]{1,99})/.exec(text)?.[1] ?? 0);
  if (number > LONG_MAX) return -1;
  return number < -LONG_MAX ? 0 : Number(BigInt.asIntN(32, number));
}

/** What Sentinel makes of a number beyond 32 bits. Empty for other texts. */
export function wrapText(text: string): string {
  if (!(Math.abs(Number.parseInt(text, 10)) > INT_MAX)) return '';
  return `Sentinel keeps only 32 bits of this number, and reads it as ${atoi(text)}`;
}

export const INT_RANGE = `a number of at most ${INT_MAX}`;

/** Validates a host and port with Sentinel's error messages. `word` is the index of the host in the line. */
function checkAddress(
  draft: DraftSentinel,
  host: string,
  port: string,
  word: number,
): DirectiveRefusal | null {
  if (atoi(port) < 0 || atoi(port) > 65_535) {
    return { error: 'Invalid port number.', word: word + 1, expected: 'a port from 0 to 65535' };
  }
  if (draft.resolveHostnames || isIP(host) !== 0) return null;
  return {
    error: UNRESOLVED,
    word,
    expected: 'an IP address, unless resolve-hostnames is enabled',
  };
}

/** Applies `monitor <name> <host> <port> <quorum>`. */
export function applyMonitor(draft: DraftSentinel, words: readonly string[]): DirectiveRefusal | null {
  if (words.length !== 5) {
    return { error: UNKNOWN_STATEMENT, word: 1, expected: 'sentinel monitor <name> <host> <port> <quorum>' };
  }
  const [, name, host, port, quorum] = words as [string, string, string, string, string];
  if (atoi(quorum) <= 0) {
    return { error: 'Quorum must be 1 or greater.', word: 5, expected: 'a quorum of 1 or more' };
  }
  const refusal = checkAddress(draft, host, port, 3);
  if (refusal !== null && refusal.error !== UNRESOLVED) return refusal;
  if (draft.masters.some((master) => master.name === name)) {
    return { error: 'Duplicate master name.', word: 2, expected: 'one monitor line for each master name' };
  }
  draft.masters.push(defaultMonitoredMaster(name, host, atoi(port), atoi(quorum)));
  return refusal;
}

type MasterSetter = (
  master: DraftMaster,
  args: readonly string[],
  draft: DraftSentinel,
) => DirectiveRefusal | null;

/** A per-master directive: its setter, its allowed argument counts, and the usage shown for a wrong count. */
interface MasterDirective {
  readonly usage: string;
  readonly args: readonly number[];
  readonly set: MasterSetter;
}

const USAGE_BY_TYPE = {
  'positive time': 'milliseconds',
  time: 'milliseconds',
  number: 'number',
  epoch: 'epoch',
  text: 'text',
} as const;

function settingDirective(field: MasterField): MasterDirective {
  const { type } = MASTER_SETTINGS[field];
  return {
    usage: `<name> <${USAGE_BY_TYPE[type]}>`,
    args: [1],
    set(master, [text], draft) {
      const number = type === 'epoch' ? epochOf(text!) : atoi(text!);
      if (type === 'positive time' && number <= 0)
        return { error: 'negative or zero time parameter.', word: 3, expected: 'milliseconds, 1 or more' };
      if (type === 'time' && number < 0)
        return { error: 'negative time parameter.', word: 3, expected: 'milliseconds, 0 or more' };
      Object.assign(master, { [field]: type === 'text' ? text : number });
      if (field === 'configEpoch') draft.currentEpoch = Math.max(draft.currentEpoch, number);
      return null;
    },
  };
}

function renameCommand(master: DraftMaster, [command, renamed]: readonly string[]): DirectiveRefusal | null {
  const key = command!.toUpperCase();
  if (Object.hasOwn(master.renamedCommands, key)) {
    return { error: 'Same command renamed multiple times with rename-command.', word: 3 };
  }
  master.renamedCommands = { ...master.renamedCommands, [key]: renamed! };
  return null;
}

/**
 * Adds a known replica. A file that lists a replica as both `known-replica` and `known-slave` does not load
 * (S-CONF-5).
 */
function addReplica(
  master: DraftMaster,
  args: readonly string[],
  draft: DraftSentinel,
  isAlias: boolean,
): DirectiveRefusal | null {
  const [host, port] = args as [string, string];
  const refusal = checkAddress(draft, host, port, 3);
  if (refusal !== null) return refusal;
  const replica: KnownReplica = { host, port: atoi(port), ...(isAlias ? { isAlias } : {}) };
  if (master.knownReplicas.some((known) => known.host === host && known.port === replica.port)) {
    return {
      error: 'Duplicate hostname and port for replica.',
      word: 3,
      expected: 'one line for each replica',
    };
  }
  master.knownReplicas = [...master.knownReplicas, replica];
  return null;
}

/** Adds a known Sentinel. A line without a run id is ignored. */
function addSentinel(
  master: DraftMaster,
  args: readonly string[],
  draft: DraftSentinel,
): DirectiveRefusal | null {
  const [host, port, runId] = args as [string, string, string?];
  if (runId === undefined) return null;
  const refusal = checkAddress(draft, host, port, 3);
  if (refusal !== null) return refusal;
  if (master.knownSentinels.some((known) => known.runId === runId)) {
    return { error: 'Duplicate runid for sentinel.', word: 5 };
  }
  master.knownSentinels = [...master.knownSentinels, { host, port: atoi(port), runId }];
  return null;
}

function knownReplicaDirective(isAlias: boolean): MasterDirective {
  return {
    usage: '<name> <host> <port>',
    args: [2],
    set: (master, args, draft) => addReplica(master, args, draft, isAlias),
  };
}

const DIRECTIVES: ReadonlyMap<string, MasterDirective> = new Map<string, MasterDirective>([
  ...MASTER_FIELDS.map((field) => [MASTER_SETTINGS[field].name, settingDirective(field)] as const),
  ['rename-command', { usage: '<name> <command> <renamed>', args: [2], set: renameCommand }],
  ['known-replica', knownReplicaDirective(false)],
  ['known-slave', knownReplicaDirective(true)],
  ['known-sentinel', { usage: '<name> <host> <port> [runid]', args: [2, 3], set: addSentinel }],
]);

export const MASTER_DIRECTIVES: readonly string[] = [...DIRECTIVES.keys()];

/** Applies a per-master directive. `words` starts with the directive name. */
export function setForMaster(draft: DraftSentinel, words: readonly string[]): DirectiveRefusal | null {
  const [word, name, ...args] = words;
  const directive = DIRECTIVES.get(word?.toLowerCase() ?? '');
  if (directive === undefined) {
    return { error: UNKNOWN_STATEMENT, word: 1, expected: 'a sentinel directive' };
  }
  if (name === undefined || !directive.args.includes(args.length)) {
    return { error: UNKNOWN_STATEMENT, word: 1, expected: `sentinel ${word} ${directive.usage}` };
  }
  const master = draft.masters.find((known) => known.name === name);
  if (master === undefined) {
    return {
      error: NO_SUCH_MASTER,
      word: 2,
      expected: 'a master name from a sentinel monitor line',
    };
  }
  return directive.set(master, args, draft);
}
