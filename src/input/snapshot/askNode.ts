/** Asks one real node about itself. Every command that `snapshot` sends is in this file. */

import type { HostPort } from '../../../models/network/address.ts';
import {
  type ErrorReply,
  type Fields,
  isAtLeast,
  type MasterReport,
  type NodeState,
} from '../../domain/liveState/liveState.ts';
import {
  aclDenialOf,
  ENTRY_FIELDS,
  entryValue,
  infoValue,
  inRedisTerms,
  isInfoKey,
  isOwnDenial,
  mastersInInfo,
  SECRET_SETTINGS,
  SERVER_SETTINGS,
  slowCommandOf,
} from '../../domain/liveState/replyFields.ts';
import { shownMessage } from '../../domain/secrets/shownMessage.ts';
import { LIMITS } from '../../util/limits.ts';
import { type Send, withConnection } from './connection.ts';
import type { SnapshotConnectionOptions } from './connectionOptions.ts';

/** Its `config` still has the passwords. */
export type AskedNode = Omit<NodeState, 'name' | 'addresses'>;

/** A node's text ends up in config files and reports. */
const PRINTABLE = /^[ -~\u00a1-\uffff]{0,300}$/;

function pairsOf(reply: unknown): [string, string][] {
  const items = Array.isArray(reply) ? reply : [];
  return items.flatMap((key, index) => {
    const value = items[index + 1];
    return index % 2 === 0 && typeof key === 'string' && typeof value === 'string' ? [[key, value]] : [];
  });
}

function entriesOf(reply: unknown, limit: number): Fields[] {
  const isValid = ([key, value]: readonly [string, string]) =>
    ENTRY_FIELDS.get(key)?.test(value) || (key === 'runid' && value === '');
  return (Array.isArray(reply) ? reply : []).slice(0, limit).map((entry) =>
    Object.fromEntries(
      pairsOf(entry)
        .map(([key, value]) => [inRedisTerms(key), entryValue(key, value)] as const)
        .filter((pair) => isValid(pair) && PRINTABLE.test(pair[1])),
    ),
  );
}

function infoOf(reply: unknown): Record<string, string> {
  const pairs = [...String(reply).matchAll(/^(\w+):(.*)$/gm)].map(
    ([, key, value]) => [inRedisTerms(key!), value!] as const,
  );
  return Object.fromEntries(
    pairs.flatMap(([key, text]) => {
      const value: string | null = isInfoKey(key) && PRINTABLE.test(text) ? infoValue(key, text) : null;
      return value === null ? [] : [[key, value]];
    }),
  );
}

function configOf(reply: unknown): Fields {
  // Versions before Redis 5 say slave.
  const all = new Map(pairsOf(reply).map(([key, value]) => [key.replace(/slave(?=s?-)/, 'replica'), value]));
  const settings = SERVER_SETTINGS.filter((key) => all.has(key) && PRINTABLE.test(all.get(key)!));
  return Object.fromEntries(
    [...settings, ...SECRET_SETTINGS.filter((key) => all.has(key))].map((key) => [key, all.get(key)!]),
  );
}

/** Sends a command. Null if it is refused. */
type Ask = (...command: string[]) => Promise<unknown>;

async function askSentinel(ask: Ask, info: Fields): Promise<MasterReport[]> {
  const all = await ask('SENTINEL', 'MASTERS');
  const masters = all === null ? mastersInInfo(info) : entriesOf(all, LIMITS.masters);
  const listReplicas = isAtLeast(info, '5') ? 'REPLICAS' : 'SLAVES';
  const listOf = async (...command: string[]) => {
    const reply = await ask('SENTINEL', ...command);
    return reply === null ? null : entriesOf(reply, LIMITS.nodes);
  };
  return Promise.all(
    masters
      .filter(({ name }) => name !== undefined)
      .map(async (master) => {
        const name = master.name!;
        const [replicas, sentinels, check] = await Promise.all([
          listOf(listReplicas, name),
          listOf('SENTINELS', name),
          ask('SENTINEL', 'CKQUORUM', name),
        ]);
        return {
          name,
          master,
          replicas,
          sentinels,
          quorumCheck: typeof check === 'string' ? shownMessage(check) : null,
          isCutOff: false,
        };
      }),
  );
}

const MAX_LOG_ENTRIES = 32;

/** A user who may not read these logs still gets a whole snapshot, so a refusal is not reported. */
async function askLogs(
  send: Send,
  { kind, info }: AskedNode,
): Promise<Pick<AskedNode, 'slowlog' | 'aclLog'>> {
  const listOf = async (...command: string[]) => {
    const result = await send(...command, String(MAX_LOG_ENTRIES));
    return 'reply' in result && Array.isArray(result.reply)
      ? result.reply.slice(0, MAX_LOG_ENTRIES).filter(Array.isArray)
      : undefined;
  };
  const denials = isAtLeast(info, kind === 'sentinel' ? '6.2' : '6') ? await listOf('ACL', 'LOG') : undefined;
  const commands = kind === 'server' ? await listOf('SLOWLOG', 'GET') : undefined;
  return {
    aclLog: denials
      ?.map((entry) => aclDenialOf(Object.fromEntries(pairsOf(entry.map(String)))))
      .filter((each) => !isOwnDenial(each)),
    slowlog: commands?.flatMap(
      ([id, at, duration, words]) => slowCommandOf([id, at, duration, words?.[0]].map(String)) ?? [],
    ),
  };
}

/** No ACL refuses or logs HELLO. INFO is for a node that lacks it, as before Redis 6. */
const PROBES: readonly (readonly [command: string[], isReplyOfRedis: (reply: unknown) => boolean])[] = [
  [['HELLO', '2'], (reply) => pairsOf(reply).some(([key]) => key === 'server')],
  [['INFO'], (reply) => infoOf(reply).redis_version !== undefined],
];

/** Sentinel remembers addresses that other programs may have taken. Those can say `+OK` or `-ERR` too, as POP3 does. */
async function answersAsRedis(send: Send): Promise<boolean> {
  for (const [command, isReplyOfRedis] of PROBES) {
    const result = await send(...command);
    if ('reply' in result) return isReplyOfRedis(result.reply);
    if (/^(?:NOAUTH|NOPERM)\b/.test(result.error)) return true;
    // Redis then closes the connection.
    if (/^DENIED|max number of clients/.test(result.error)) throw new Error(result.error);
  }
  return false;
}

/** A node without a password refuses AUTH and still answers, so a failed login counts only if INFO fails too. */
async function readInfo(
  send: Send,
  { user, password }: SnapshotConnectionOptions['logins']['server'],
): Promise<Record<string, string>> {
  const logsIn = (user !== '' || password !== '') && (await answersAsRedis(send));
  const login = logsIn ? await send('AUTH', ...(user === '' ? [] : [user]), password) : null;
  const loginError = login !== null && 'error' in login ? login.error : null;
  const info = await send('INFO');
  if ('error' in info) throw new Error(loginError ?? info.error);
  const fields = infoOf(info.reply);
  if (fields.redis_version === undefined) throw new Error('its reply to INFO is not that of Redis');
  return fields;
}

/** `kind` selects the login. With `onlyInfo`, nothing else is asked. */
export async function askNode(
  endpoint: HostPort,
  kind: 'sentinel' | 'server',
  options: SnapshotConnectionOptions,
  onlyInfo = false,
): Promise<AskedNode> {
  let answer: AskedNode = { kind, info: {}, config: null, masters: [], errors: [] };
  const errors: ErrorReply[] = [];
  let isWhole = false;
  const failure = await withConnection(endpoint, options, async (send) => {
    const ask: Ask = async (...command) => {
      const result = await send(...command);
      if ('reply' in result) return result.reply;
      if (result.error.startsWith('NOQUORUM')) return result.error;
      errors.push({ command: command.slice(0, 2).join(' '), text: result.error });
      return null;
    };
    const info = await readInfo(send, options.logins[kind]);
    const isSentinel = (info.redis_mode ?? info.server_mode) === 'sentinel';
    answer = { ...answer, kind: isSentinel ? 'sentinel' : 'server', info };
    if (onlyInfo || answer.kind !== kind) return;
    if (!isSentinel) {
      const config = await ask('CONFIG', 'GET', '*');
      answer = { ...answer, config: config === null ? null : configOf(config) };
      isWhole = true;
      answer = { ...answer, ...(await askLogs(send, answer)) };
      return;
    }
    const id = isAtLeast(info, '6.2') ? await ask('SENTINEL', 'MYID') : null;
    const masters = await askSentinel(ask, info);
    answer = {
      ...answer,
      masters,
      info: typeof id === 'string' && /^\w{40}$/.test(id) ? { ...info, sentinel_id: id } : info,
    };
    isWhole = true;
    answer = { ...answer, ...(await askLogs(send, answer)) };
  });
  if (failure === null || isWhole) return { ...answer, errors };
  // A server that has answered INFO counts as one that refuses CONFIG GET.
  if (answer.kind === 'server' && answer.info.role !== undefined)
    return { ...answer, errors: [{ command: 'CONFIG GET', text: failure }] };
  return {
    kind,
    info: {},
    config: null,
    masters: [],
    errors: [],
    failure,
  };
}
