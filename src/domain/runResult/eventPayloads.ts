/**
 * Parsers for the payloads of Sentinel events (S-EVENT-2). Results are cached, because messages recur within
 * and across runs.
 */
import { memoizeText } from '../../util/memoize.ts';

const MAX_CACHED_MESSAGES = 5000;

/**
 * The payload `<type> <name> <host> <port>[ @ <master-name> <master-host> <master-port>]`, plus any further
 * words.
 */
export interface InstancePayload {
  /** Empty if the message is not an instance payload. */
  readonly type: 'master' | 'slave' | 'sentinel' | '';
  /** The name of a master, the address of a replica or the id of a Sentinel. */
  readonly name: string;
  /** The node that the payload is about. */
  readonly host: string;
  readonly port: string;
  /** The name of the instance's master, or its own name for a master. Empty if the message omits it. */
  readonly master: string;
  readonly masterHost: string;
  readonly masterPort: string;
  readonly rest: readonly string[];
}

const EMPTY_INSTANCE: InstancePayload = {
  type: '',
  name: '',
  host: '',
  port: '',
  master: '',
  masterHost: '',
  masterPort: '',
  rest: [],
};

export const parseInstance = memoizeText((message): InstancePayload => {
  const [type, name = '', host = '', port, ...more] = message.split(' ');
  if ((type !== 'master' && type !== 'slave' && type !== 'sentinel') || !isPort(port)) return EMPTY_INSTANCE;
  const instance: InstancePayload = { ...EMPTY_INSTANCE, type, name, host, port, rest: more };
  if (type === 'master') return { ...instance, master: name, masterHost: host, masterPort: port };
  const [at, master = '', masterHost = '', masterPort, ...rest] = more;
  return at === '@' && isPort(masterPort) ? { ...instance, master, masterHost, masterPort, rest } : instance;
}, MAX_CACHED_MESSAGES);

/**
 * The payload `<master-name> <old-host> <old-port> <new-host> <new-port>`. All fields are empty if the
 * message does not match.
 */
export interface SwitchPayload {
  readonly master: string;
  readonly from: string;
  readonly fromPort: string;
  readonly to: string;
  readonly toPort: string;
}

export const parseSwitch = memoizeText((message): SwitchPayload => {
  const [master = '', from = '', fromPort, to = '', toPort] = message.split(' ');
  if (!isPort(fromPort) || !isPort(toPort)) return { master: '', from: '', fromPort: '', to: '', toPort: '' };
  return { master, from, fromPort, to, toPort };
}, MAX_CACHED_MESSAGES);

/** Parses the payload `<candidate> <epoch>` of a vote. */
export const parseVote = memoizeText((message): { readonly candidate: string; readonly epoch: number } => {
  const [candidate = '', epoch = 0] = message.split(' ');
  return { candidate, epoch: Number(epoch) };
}, MAX_CACHED_MESSAGES);

/**
 * Parses the `#quorum 2/2` suffix of a `+odown`: how many Sentinels agree and how many are needed. Null if it
 * is absent.
 */
export const parseQuorum = memoizeText(
  (message): { readonly agree: number; readonly needed: number } | null => {
    const [, agree, needed] = /#quorum (\d+)\/(\d+)/.exec(message) ?? [];
    return needed === undefined ? null : { agree: Number(agree), needed: Number(needed) };
  },
  MAX_CACHED_MESSAGES,
);

/**
 * Parses a `next-failover-delay` message: the earliest time of the next attempt, in ms after time zero. Null
 * if the message has no time.
 */
export function parseDelay(message: string): number | null {
  const t = Number(message);
  return message === '' || Number.isNaN(t) ? null : t;
}

function isPort(word: string | undefined): word is string {
  return word !== undefined && /^\d{1,5}$/.test(word);
}

/** Whether a name can be used in event messages: it must be a single word. */
export function isNodeName(text: string): boolean {
  return /^[\w.-]+$/.test(text);
}
