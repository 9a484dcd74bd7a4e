/** Separates pasted replies from logs, and sorts the replies by the node that gave them. */

import { basename } from 'node:path';
import { isLoopback } from '../../../../models/network/address.ts';
import {
  type BareAnswer,
  type ErrorReply,
  type Fields,
  type LiveState,
  type MasterReport,
  type NodeState,
  type PastedCommand,
  parseEndpoint,
} from '../../../domain/liveState/liveState.ts';
import { mastersInInfo } from '../../../domain/liveState/replyFields.ts';
import { LIMITS } from '../../../util/limits.ts';
import { addError, type Problems, toInputError } from '../../../util/parsing/problems.ts';
import { groupBy } from '../../../util/sorted.ts';
import { formatNumber } from '../../../util/text/format.ts';
import { looksLikeLog } from '../logs/looksLikeLog.ts';
import { scanLog } from '../logs/scanLog.ts';
import { type LogFile, rawLines } from '../logs/textLines.ts';
import { OtherEvidenceReader } from './otherEvidence.ts';
import type { PastedReply } from './pastedReply.ts';
import { EMPTY_LIST, scanReplies } from './scanReplies.ts';

export interface SeparatedInput {
  /** Null if there are only logs. */
  readonly state: LiveState | null;
  /** The files that hold a log, with the lines of other evidence left empty. */
  readonly logs: readonly LogFile[];
  /** The paths of the files in which nothing was understood. */
  readonly unread: readonly string[];
}

/** Whether the text has a reply, a client's error or output of the host. `orConfig` also accepts directives and a client's settings. */
export function looksLikeReplies(text: string, orConfig = false): boolean {
  const file = { path: '', text };
  if (scanReplies(file).replies.length > 0) return true;
  const reader = new OtherEvidenceReader();
  reader.read(file, new Set());
  if (orConfig && reader.client.mode !== undefined) return true;
  return Object.keys(reader.evidence()).some((kind) => orConfig || kind !== 'configs');
}

const ON_TOPIC = /redis|valkey|sentinel|fail-?over|\b(?:master|replica|slave)s?\b/i;

/** Whether a text without any known evidence is still a report about Redis. */
export function looksLikeReport(text: string): boolean {
  return ON_TOPIC.test(text) && !text.includes('\0');
}

function everyLine(file: LogFile, holds: (line: string) => boolean): boolean {
  for (const line of rawLines(file)) if (!holds(line.trim())) return false;
  return true;
}

/** Whether the file is what redis-cli or grep prints for an empty result. */
function isEmptyAnswer(file: LogFile): boolean {
  return everyLine(file, (line) => NO_CONTENT.test(line) || EMPTY_LIST.test(line));
}

const NO_CONTENT = /^$|^Warning: Using a password|^-- No entries --$/;
/** Errors that any command can get, from a node or from the programs that run it. */
const COMMAND_FAILURE =
  /^(?:\(error\) |-|AUTH failed: )?(?:NOAUTH|WRONGPASS|NOPERM|DENIED|LOADING|BUSY|ERR) |^Could not connect to |^Error(?:: (?:Conn|Server)| from server| response from daemon)|^-?(?:\w*sh|cat|tail|grep|sudo): |^command terminated/;

function isErrorAnswer(file: LogFile): boolean {
  return everyLine(file, (line) => NO_CONTENT.test(line) || COMMAND_FAILURE.test(line));
}

/** @throws InputError if there are too many replies. */
export function separateReplies(files: readonly LogFile[], hasSnapshot = false): SeparatedInput {
  const hasOthers = files.length > 1 || hasSnapshot;
  const logs: LogFile[] = [];
  const sessions: ReplySession[] = [];
  const others = new OtherEvidenceReader();
  let count = 0;
  const bareAnswers: BareAnswer[] = [];
  const unreadCommands: PastedCommand[] = [];
  const unknown: LogFile[] = [];
  for (const file of files) {
    if (hasOthers && isEmptyAnswer(file)) {
      bareAnswers.push({ file: file.path, kind: 'empty' });
      continue;
    }
    if (hasOthers && isErrorAnswer(file)) bareAnswers.push({ file: file.path, kind: 'error' });
    const { replies, lines, unread } = scanReplies(file);
    for (const { command, address } of unread.slice(0, LIMITS.pastedReplies))
      unreadCommands.push({ command, address: address ?? undefined });
    if (count + replies.length > LIMITS.pastedReplies) throw tooManyReplies(file, replies.at(-1)!);
    count += replies.length;
    sessions.push(...sessionsOf(file.path, replies));
    const used = others.read(file, lines);
    const skipped = new Set([...lines, ...used]);
    const rest = { path: file.path, text: { [Symbol.iterator]: () => otherLines(file, skipped) } };
    if (replies.length + used.length > 0) {
      if (scanLog(rest).isLog) logs.push(rest);
    } else if (isLog(file)) logs.push(file);
    else if (others.client.settingsFile !== file.path) unknown.push(file);
  }
  // With nothing else to go on, the reader of logs says what it expects.
  if (
    !hasSnapshot &&
    unknown.length === files.length &&
    unknown.every((file) => everyLine(file, (line) => !looksLikeReport(line)))
  )
    return { state: null, logs: files, unread: [] };
  // The reader of logs quotes the unknown errors in its files.
  const remarks = others.remarks
    .remarks()
    .filter(({ kind, file }) => kind !== 'unknown-error' || logs.every(({ path }) => path !== file));
  const isUsed = (path: string) =>
    [...remarks, ...bareAnswers].some(({ kind, file }) => file === path && kind !== 'unknown-error');
  const unread = hasOthers ? unknown.map(({ path }) => path).filter((path) => !isUsed(path)) : [];
  for (const file of unread) bareAnswers.push({ file, kind: 'unread' });
  const evidence = {
    ...others.evidence(),
    ...(remarks.length > 0 && { remarks }),
    ...(bareAnswers.length > 0 && { bareAnswers }),
    ...(unreadCommands.length > 0 && { unreadCommands }),
  };
  if (sessions.length + Object.keys(evidence).length === 0) return { state: null, logs, unread };
  const names = namesOf(sessions);
  const nodes = sessions.map((session, index) => nodeOf(session, names[index]!));
  const assumptions = sessions.flatMap((session, index) =>
    session.replies.slice(1).some(({ typed }) => !typed?.address)
      ? [
          `the replies at lines ${session.replies.map(({ line }) => line).join(', ')} all come from ${nodes[index]!.name}`,
        ]
      : [],
  );
  const { mode: clientMode, shortTimeout } = others.client;
  return {
    state: { takenAt: null, nodes, assumptions, clientMode, shortTimeout, ...evidence },
    logs,
    unread,
  };
}

/** A stamp of Redis settles it without reading a long log once more. */
function isLog(file: LogFile): boolean {
  for (const text of rawLines(file))
    if (/\d:[XMSC] \d.{5,25}\.\d{3} [#*] \S/.test(text) && looksLikeLog(text)) return true;
  return scanLog(file).isLog;
}

function* otherLines(file: LogFile, skipped: ReadonlySet<number>): Generator<string> {
  let number = 0;
  for (const line of rawLines(file)) yield skipped.has(++number) ? '\n' : `${line}\n`;
}

function tooManyReplies({ path }: LogFile, { line }: PastedReply): Error {
  const problems: Problems = [];
  const message = `there are more than ${formatNumber(LIMITS.pastedReplies)} replies`;
  addError(problems, { file: path, line, column: 1 }, message, {
    hint: 'pass only those from the time of the incident',
  });
  return toInputError(problems);
}

/** Replies that one node gave at about one time. */
interface ReplySession {
  readonly path: string;
  readonly place: string;
  address: string | null;
  kind: NodeState['kind'];
  readonly replies: PastedReply[];
}

function kindOf({ body, typed }: PastedReply): NodeState['kind'] {
  if (body.kind === 'error' || body.kind === 'pong' || body.kind === 'aclLog') return 'unknown';
  if (body.kind === 'slowlog') return 'server';
  if (!('fields' in body)) return 'sentinel';
  const mode = body.fields.redis_mode ?? body.fields.server_mode;
  if (mode === 'sentinel' || Object.keys(body.fields).some((key) => /^(?:sentinel_|master\d)/.test(key)))
    return 'sentinel';
  const isShared = (key: string) =>
    /_version$|^(?:run_id|tcp_port|uptime_in_seconds|rejected_connections|errorstat_\w+)$/.test(key);
  return typed?.command === 'ROLE' || !Object.keys(body.fields).every(isShared) ? 'server' : 'unknown';
}

/** Whether two replies answer the same question, so that they come from two nodes or two times. */
function isRepetition(one: PastedReply, other: PastedReply): boolean {
  const [a, b] = [one.body, other.body];
  if (a.kind !== b.kind || a.kind === 'error') return false;
  if ('fields' in a && 'fields' in b) return Object.keys(a.fields).some((key) => key in b.fields);
  const namesIn = ({ body, typed }: PastedReply) =>
    body.kind === 'masters' ? body.entries.map(({ name }) => name) : [typed?.argument ?? ''];
  const names = new Set(namesIn(one));
  return namesIn(other).some((name) => names.has(name) || name === '' || names.has(''));
}

/** Two replies of one node at one time agree about its role and its master. */
function contradicts({ body: a }: PastedReply, { body: b }: PastedReply): boolean {
  if ('entries' in a && 'entries' in b && [a.kind, b.kind].sort().join() === 'address,masters')
    return a.entries.some((one) =>
      b.entries.some(({ name, ip, port }) => name === one.name && (ip !== one.ip || port !== one.port)),
    );
  const keys = ['role', 'master_host', 'master_port', 'master_link_status'];
  return (
    'fields' in a &&
    'fields' in b &&
    keys.some((key) => key in a.fields && key in b.fields && a.fields[key] !== b.fields[key])
  );
}

function sessionsOf(path: string, replies: readonly PastedReply[]): ReplySession[] {
  const sessions: ReplySession[] = [];
  for (const reply of replies) {
    const { place } = reply;
    const address = reply.typed?.address ?? null;
    const kind = kindOf(reply);
    const last = address === null ? sessions.at(-1) : sessions.findLast((each) => each.address === address);
    const isSame =
      last?.place === place &&
      (kind === 'unknown' || last.kind === 'unknown' || kind === last.kind) &&
      !last.replies.some((each) => isRepetition(each, reply) || contradicts(each, reply));
    if (isSame) {
      last.replies.push(reply);
      if (kind !== 'unknown') last.kind = kind;
    } else sessions.push({ path, place, address, kind, replies: [reply] });
  }
  return sessions;
}

/** A node is named after its address, its heading or its file. The line tells equal names apart. */
function namesOf(sessions: readonly ReplySession[]): Names[] {
  const plain = sessions.map(({ path, place, address }) => {
    const isRemote = address !== null && !isLoopback(parseEndpoint(address)!.host);
    if (isRemote) return address;
    if (place !== '') return place;
    return address ?? basename(path);
  });
  const groups = groupBy(plain, (name) => name);
  return plain.map((name, index) => {
    const { path, replies } = sessions[index]!;
    if (groups.get(name)!.length === 1) return { name };
    const place = `${path}:${replies[0]!.line}`;
    return name === basename(path) ? { name: place } : { name: `${name} (${place})`, sharedName: name };
  });
}

type Names = Pick<NodeState, 'name' | 'sharedName'>;

function nodeOf({ path, address, kind, replies }: ReplySession, names: Names): NodeState {
  const fieldsOf = (wanted: string) =>
    replies.flatMap(({ body }) => (body.kind === wanted && 'fields' in body ? [body.fields] : []));
  const bodies = replies.map(({ body }) => body);
  const ids = bodies.flatMap((body) => (body.kind === 'id' ? [{ sentinel_id: body.text }] : []));
  const info: Fields = Object.assign({}, ...fieldsOf('role'), ...fieldsOf('info'), ...ids);
  const errors = replies.flatMap(({ body, typed }): ErrorReply[] =>
    body.kind === 'error'
      ? [{ command: `${typed?.command ?? ''} ${typed?.argument ?? ''}`.trim(), text: body.text }]
      : [],
  );
  return {
    ...names,
    kind,
    addresses: address === null ? [] : [address],
    info,
    config: null,
    masters: mastersOf(info, replies),
    errors,
    pong: bodies.some((body) => body.kind === 'pong') || undefined,
    commands: [...new Set(replies.flatMap(({ typed }) => typed?.command || []))],
    usesTls: replies.some(({ typed }) => typed?.usesTls) || undefined,
    usesPassword: replies.some(({ typed }) => typed?.usesPassword) || undefined,
    slowlog: bodies.find((body) => body.kind === 'slowlog')?.commands,
    aclLog: bodies.find((body) => body.kind === 'aclLog')?.denials,
    sources: Object.fromEntries(
      replies.toReversed().map(({ body, line }) => [body.kind, { file: path, line }]),
    ),
  };
}

function mastersOf(info: Fields, replies: readonly PastedReply[]): MasterReport[] {
  const masters = new Map<string, MasterReport>();
  const update = (name: string, change: Partial<MasterReport>) => {
    const empty = { name, master: null, replicas: null, sentinels: null, quorumCheck: null, isCutOff: false };
    const known = masters.get(name) ?? empty;
    masters.set(name, { ...known, ...change, isCutOff: known.isCutOff || change.isCutOff === true });
  };
  for (const master of mastersInInfo(info)) update(master.name!, { master });
  for (const { body, typed } of replies) {
    if (body.kind !== 'masters' && body.kind !== 'address') continue;
    for (const entry of body.entries) {
      const name = entry.name ?? typed?.argument ?? '';
      update(name, { master: { ...masters.get(name)?.master, ...entry } });
    }
  }
  for (const { body, typed } of replies) {
    const name = typed?.argument || (masters.size === 1 ? [...masters.keys()][0]! : '');
    if (body.kind === 'quorum') update(name, { quorumCheck: body.text });
    else if (body.kind === 'replicas' || body.kind === 'sentinels')
      update(name, { [body.kind]: body.entries, isCutOff: body.isCutOff });
  }
  return [...masters.values()];
}
