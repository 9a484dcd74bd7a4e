/** Determines which Sentinel id or server address each log belongs to, and says which of that is assumed. */
import { parseInstance, parseVote } from '../../../domain/runResult/eventPayloads.ts';
import { addressKey, parseAddress } from './address.ts';
import { type LogSource, type ParsedLogs, type SourceEvent, sourceKeys, sourceLabel } from './logSources.ts';
import type { MentionedNodes } from './mentionedNodes.ts';
import { legendOf } from './pastedText.ts';

export interface Identity {
  /** A Sentinel's ids or a server's addresses. */
  readonly keys: readonly string[];
  /** Why the log is taken for them. Empty if a line or the user says so. */
  readonly assumption: string;
}

/** Unidentified logs are missing from it. */
export type Identities = ReadonlyMap<LogSource, Identity>;

/** The user chose the name of a log, so this assumption needs no warning. */
export const BY_LOG_NAME = 'its log is named so';

/** With more logs or nodes than this, elimination would be slow and would find nothing. */
const MAX_ELIMINATION_SIZE = 64;

/**
 * Identifies each log. `userNames` holds the node names given by the user; if a log and an address have the
 * same node name, the log belongs to that address.
 */
export function identifySources(
  { sources, loose }: ParsedLogs,
  mentioned: MentionedNodes,
  userNames: ReadonlyMap<string, string>,
): Identities {
  const sentinels = sources.filter(({ kind }) => kind === 'sentinel');
  const servers = sources.filter(({ kind }) => kind === 'server');
  return new Map([
    ...identifySentinels(sentinels, mentioned),
    ...identifyServers(
      sentinels,
      servers.filter(({ isMixed }) => !isMixed),
      mentioned,
      userNames,
      loose,
    ),
  ]);
}

function identifySentinels(all: readonly LogSource[], mentioned: MentionedNodes): Map<LogSource, Identity> {
  const sources = all.filter(({ isMixed }) => !isMixed);
  const found = new Map<LogSource, Identity>();
  const isPeer = (source: LogSource, id: string) =>
    [...(mentioned.peersOf.get(source) ?? [])].some((peer) => id.startsWith(peer));
  for (const source of sources) {
    const keys =
      source.ownIds.size > 0
        ? [...source.ownIds]
        : idsFromOwnVote(source).filter((id) => !isPeer(source, id));
    if (keys.length > 0) found.set(source, { keys, assumption: '' });
  }
  const ids = [...mentioned.sentinels.keys()];
  if (ids.length < 3 || ids.length > MAX_ELIMINATION_SIZE) return found;
  // A Sentinel never logs itself as a peer. Other logs may name one that this log leaves out.
  assume(found, sources, 'it names every other Sentinel as its peer', (source) => {
    const free = ids.filter((id) => !isPeer(source, id));
    const isCandidate = source.events.some(
      ({ event, message }) => event === '+vote-for-leader' && parseVote(message).candidate === free[0],
    );
    return free.length === 1 && !isCandidate ? free[0]! : null;
  });
  return found;
}

/**
 * Infers a Sentinel's id from its votes: a Sentinel that starts a failover votes for itself in the same tick
 * (S-TIMER-10). After SENTINEL FAILOVER it does so in the next.
 */
function idsFromOwnVote({ events }: LogSource): string[] {
  const ids = events.flatMap(({ event, localMs }, index) => {
    const vote = events[index + 1];
    const isOwn =
      event === '+try-failover' && vote?.event === '+vote-for-leader' && vote.localMs - localMs <= 1000;
    return isOwn ? [parseVote(vote.message).candidate] : [];
  });
  return ids.slice(0, 1);
}

/** Gives each unidentified log the key that `keyOf` proposes, unless another log has it or is proposed for it. */
function assume(
  found: Map<LogSource, Identity>,
  sources: readonly LogSource[],
  assumption: string,
  keyOf: (source: LogSource) => string | null,
): void {
  if (sources.length > MAX_ELIMINATION_SIZE) return;
  const taken = new Set([...found.values()].flatMap(({ keys }) => keys));
  const proposals = sources
    .filter((source) => !found.has(source))
    .map((source) => ({ source, key: keyOf(source) }));
  for (const { source, key } of proposals) {
    if (key !== null && !taken.has(key) && proposals.filter((each) => each.key === key).length === 1)
      found.set(source, { keys: [key], assumption });
  }
}

function identifyServers(
  sentinels: readonly LogSource[],
  servers: readonly LogSource[],
  mentioned: MentionedNodes,
  userNames: ReadonlyMap<string, string>,
  loose: ParsedLogs['loose'],
): Map<LogSource, Identity> {
  const found = new Map<LogSource, Identity>();
  const seen = new Set<string>();
  const events = sentinels.flatMap((source) => source.events).sort((a, b) => a.localMs - b.localMs);
  for (const source of servers) {
    // Further logs in one text get numbered names, so a name of the user's means only the first.
    const place = `${source.file} ${source.origin}`;
    const named = seen.has(place) ? [] : userNamedAddresses(source, userNames);
    seen.add(place);
    const logged = [...source.ownAddresses].map(normalizeAddress);
    const own = [...named, ...logged.filter((key) => !wasOfOtherServer(source, key, events))];
    const keys = [...new Set(own.filter((key) => mentioned.data.has(key) || userNames.has(key)))];
    if (keys.length > 0) found.set(source, { keys, assumption: '' });
  }
  assume(found, servers, BY_LOG_NAME, (source) => addressFromLogName(source, mentioned));
  const legend = loose.flatMap(({ text }) => legendOf(text) ?? []);
  assume(found, servers, 'the pasted text says so', (source) => {
    // A pod that is listed before and after a restart has two addresses.
    const hosts = new Set(legend.filter(({ name }) => name === sourceLabel(source)).map(({ host }) => host));
    const keys = [...mentioned.data].filter(([key, { host }]) => hosts.has(host) && canBe(source, key));
    return hosts.size === 1 && keys.length === 1 ? keys[0]![0] : null;
  });
  const possible = (keyOf: (source: LogSource) => string | null) => (source: LogSource) => {
    const key = keyOf(source);
    return key !== null && canBe(source, key) && !wasOfOtherServer(source, key, events) ? key : null;
  };
  const promoted = possible((source) => promotedAddress(source, events));
  assume(found, servers, 'it became a master when Sentinel promoted that address', promoted);
  if (mentioned.masters.size !== 1) return found;
  const master = possible((source) => initialMasterAddress(source, events));
  assume(found, servers, 'it was the only master when Sentinel had that address for the master', master);
  return found;
}

function userNamedAddresses(source: LogSource, userNames: ReadonlyMap<string, string>): string[] {
  const name = sourceKeys(source)
    .map((key) => userNames.get(key))
    .find((each) => each !== undefined);
  const wanted = name ?? sourceLabel(source);
  return [...userNames]
    .filter(([key, value]) => value === wanted && parseAddress(key) !== null)
    .map(([key]) => key);
}

function normalizeAddress(text: string): string {
  const address = parseAddress(text);
  return address === null ? text : addressKey(address);
}

/**
 * The only address whose host, or failing that whose port, appears in the log's name. Null if there is no
 * unique match.
 */
function addressFromLogName(source: LogSource, mentioned: MentionedNodes): string | null {
  const label = sourceLabel(source);
  const entries = [...mentioned.data].filter(([, { port }]) => port === (source.port ?? port));
  const exact = entries.filter(([, { host }]) => host === label || host.split('.')[0] === label);
  // A server can be told to replicate from itself, so only a weaker match is ruled out by that.
  if (exact.length === 1) return exact[0]![0];
  const hosts = entries.filter(([, { host }]) => hasWord(label, host));
  const ports = entries.filter(([, { port }]) => hasWord(label, port));
  // All servers may have the same port. Only on one host does a port name a server.
  const isOneHost =
    mentioned.data.size > 1 && new Set([...mentioned.data.values()].map(({ host }) => host)).size === 1;
  const both = hosts.filter((entry) => ports.includes(entry));
  const key = [both, hosts, isOneHost ? ports : []].find(({ length }) => length === 1)?.[0]?.[0];
  return key !== undefined && canBe(source, key) ? key : null;
}

function hasWord(label: string, word: string): boolean {
  const index = label.indexOf(word);
  if (index < 0 || word === '') return false;
  const around = `${label[index - 1] ?? ''}${label[index + word.length] ?? ''}`;
  // `redis` is no word of `redis-2`.
  return !/[0-9A-Za-z]/.test(around) && !/^[-_]\d{1,2}(?!\d)/.test(label.slice(index + word.length));
}

/** A server is not its own master or replica, and listens on the port that it logs. */
function canBe({ port, lines }: LogSource, key: string): boolean {
  if (key.startsWith(':') || (port !== null && !key.endsWith(`:${port}`))) return false;
  const other = /^(?:(?:Rec|C)onnecting to \w+|REPLICAOF|SLAVE OF|Replica|Slave|Connection with \w+) (\S+)/;
  return !lines.some(({ text }) => normalizeAddress(other.exec(text)?.[1] ?? '') === key);
}

/** Containers can swap addresses at a restart. One that a server had synced with before names two servers. */
function wasOfOtherServer({ lines, events }: LogSource, key: string, seen: readonly SourceEvent[]): boolean {
  const ownMs = lines.find(({ text }) => text.includes(` laddr=${key} `))?.localMs ?? Infinity;
  const startMs = events.findLast(({ event, localMs }) => event === 'ready' && localMs < ownMs)?.localMs;
  const before = lines.filter(({ localMs }) => localMs < (startMs ?? -Infinity));
  const sync = before.findLast(({ text }) => /Finished with success|^Successful partial/.test(text));
  if (before.some(({ text }) => text.endsWith(` ${key} succeeded`))) return true;
  if (sync === undefined) return false;
  const link = before.findLast(({ text, localMs }) => localMs <= sync.localMs && /onnecting to/.test(text));
  // If it followed a hostname, only the Sentinels log the address of its master.
  const next = seen.find(({ localMs, message }) => localMs > sync.localMs && message.startsWith('master '));
  const wasMaster = next && next.localMs < startMs! && addressKey(parseInstance(next.message)) === key;
  return Boolean(wasMaster || link?.text.endsWith(` ${key}`));
}

const MAX_PROMOTION_DELAY_MS = 1000;

/** The replica to which a leader sent SLAVEOF NO ONE at the moment when this server became a master. */
function promotedAddress({ events }: LogSource, sentinelEvents: readonly SourceEvent[]): string | null {
  const own = events.find(({ event, message }) => event === 'role-changed' && message === 'master');
  const sent = sentinelEvents.filter(
    ({ event, localMs }) =>
      event === '+failover-state-wait-promotion' &&
      Math.abs(localMs - (own?.localMs ?? Number.NaN)) <= MAX_PROMOTION_DELAY_MS,
  );
  return sent.length === 1 ? addressKey(parseInstance(sent[0]!.message)) : null;
}

const SIGN_OF_FAILOVER =
  /^\+(?:try-failover|new-epoch|vote-for-leader|switch-master|failover-|promoted|config-update)/;

/** The address that the Sentinels have for the master, if the server serves replicas before any failover. */
function initialMasterAddress({ lines }: LogSource, events: readonly SourceEvent[]): string | null {
  const first = events.find(({ message }) => parseInstance(message).master !== '');
  if (first === undefined) return null;
  const failoverMs = events.find(({ event }) => SIGN_OF_FAILOVER.test(event))?.localMs ?? Infinity;
  const before = lines.filter(({ localMs }) => localMs < failoverMs);
  // Redis logs the loss of its master with the role M when it is given a new one.
  const isReplica = before.some(
    ({ role, text }) =>
      role === 'S' || /^Connection with (master|primary)|MODE enabled|^Setting secondary/.test(text),
  );
  const hasReplica = before.some(({ text }) =>
    /asks for synchronization$|^Connection with (replica|slave)/.test(text),
  );
  const { masterHost, masterPort } = parseInstance(first.message);
  // Between the end of its log and the start of theirs, it may have been replaced.
  const overlaps = before.some(({ localMs }) => localMs >= first.localMs);
  return hasReplica && overlaps && !isReplica ? addressKey({ host: masterHost, port: masterPort }) : null;
}
