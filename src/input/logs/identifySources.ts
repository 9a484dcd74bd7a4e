/** Determines which Sentinel id or server address each log belongs to. */
import { parseInstance, parseSwitch, parseVote } from '../../domain/runResult/eventPayloads.ts';
import { addressKey, parseAddress } from './address.ts';
import { type LogSource, sourceKeys, sourceLabel } from './logSources.ts';
import type { MentionedNodes } from './mentionedNodes.ts';

/**
 * `keys` maps a Sentinel's log to its ids and a server's log to its addresses. Unidentified logs are missing
 * from it.
 */
export interface Identities {
  readonly keys: ReadonlyMap<LogSource, readonly string[]>;
  /** Server logs that were identified only by elimination: one log and one address were left. */
  readonly guessed: ReadonlySet<LogSource>;
}

/**
 * Identifies each log. `userNames` holds the node names given by the user; if a log and an address have the
 * same node name, the log belongs to that address.
 */
export function identifySources(
  sources: readonly LogSource[],
  mentioned: MentionedNodes,
  userNames: ReadonlyMap<string, string>,
): Identities {
  const servers = sources.filter(({ kind }) => kind === 'server');
  const certain = identifyServers(sources, servers, mentioned, userNames);
  const matched = matchByElimination(servers, [...mentioned.data.keys()], new Map(certain), (source, key) => {
    return !mastersOf(source).has(key);
  });
  return {
    keys: new Map([...identifySentinels(sources, mentioned), ...matched]),
    guessed: new Set([...matched.keys()].filter((source) => !certain.has(source))),
  };
}

function identifySentinels(
  all: readonly LogSource[],
  mentioned: MentionedNodes,
): Map<LogSource, readonly string[]> {
  const sources = all.filter(({ kind }) => kind === 'sentinel');
  const found = new Map<LogSource, readonly string[]>();
  for (const source of sources) {
    const ids = source.ownIds.length > 0 ? source.ownIds : idsFromOwnVote(source);
    if (ids.length > 0) found.set(source, ids);
  }
  return matchByElimination(sources, [...mentioned.sentinels.keys()], found, (source, id) => {
    return !(mentioned.peersOf.get(source)?.has(id) ?? false);
  });
}

/**
 * Infers a Sentinel's id from its votes: a Sentinel that starts a failover first votes for itself (S-START-3,
 * S-ASK-1).
 */
function idsFromOwnVote(source: LogSource): string[] {
  let isStartingFailover = false;
  for (const { event, message } of source.events) {
    if (event === '+try-failover') isStartingFailover = true;
    else if (event === '+vote-for-leader' && isStartingFailover) return [parseVote(message).candidate];
    else if (event === '+new-epoch') isStartingFailover = false;
  }
  return [];
}

/**
 * Pairs unidentified logs with unassigned keys (Sentinel ids or server addresses) wherever neither side has
 * another possible match.
 */
function matchByElimination(
  sources: readonly LogSource[],
  keys: readonly string[],
  found: Map<LogSource, readonly string[]>,
  fits: (source: LogSource, key: string) => boolean,
): Map<LogSource, readonly string[]> {
  for (;;) {
    const taken = new Set([...found.values()].flat());
    const free = keys.filter((key) => !taken.has(key));
    const unmatched = sources.filter((source) => !found.has(source));
    const pair = unmatched
      .map((source) => ({ source, candidates: free.filter((key) => fits(source, key)) }))
      .find(({ source, candidates }) => {
        const key = candidates[0];
        if (key === undefined || candidates.length > 1) return false;
        return !unmatched.some((other) => other !== source && fits(other, key));
      });
    if (pair === undefined) return found;
    found.set(pair.source, pair.candidates);
  }
}

function identifyServers(
  all: readonly LogSource[],
  servers: readonly LogSource[],
  mentioned: MentionedNodes,
  userNames: ReadonlyMap<string, string>,
): Map<LogSource, readonly string[]> {
  const found = new Map<LogSource, readonly string[]>();
  const isFree = (key: string) => ![...found.values()].flat().includes(key);
  for (const source of servers) {
    const own = [...userNamedAddresses(source, userNames), ...source.ownAddresses.map(normalizeAddress)];
    const known = own.filter((key) => mentioned.data.has(key) || userNames.has(key));
    if (known.length > 0) found.set(source, [...new Set(known)]);
  }
  for (const source of servers) {
    const named = found.has(source) ? null : addressFromLogName(source, mentioned);
    if (named !== null && isFree(named)) found.set(source, [named]);
  }
  const rest = servers.filter((source) => !found.has(source));
  for (const [source, key] of matchInitialMaster(all, rest, mentioned))
    if (isFree(key)) found.set(source, [key]);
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
  const entries = [...mentioned.data.entries()];
  const exact = entries.filter(([, { host }]) => host === label || host.split('.')[0] === label);
  if (exact.length === 1) return exact[0]![0];
  const both = entries.filter(([, { host, port }]) => hasWord(label, host) && hasWord(label, port));
  if (both.length === 1) return both[0]![0];
  const hosts = entries.filter(([, { host }]) => hasWord(label, host));
  if (hosts.length === 1) return hosts[0]![0];
  const ports = entries.filter(([, { port }]) => hasWord(label, port));
  return ports.length === 1 ? ports[0]![0] : null;
}

function hasWord(label: string, word: string): boolean {
  const index = label.indexOf(word);
  if (index < 0) return false;
  const around = `${label[index - 1] ?? ''}${label[index + word.length] ?? ''}`;
  return !/[0-9A-Za-z]/.test(around);
}

/**
 * Matches the Sentinels' initial master to the only unidentified server that was a master before the first
 * failover. Requires a single master name.
 */
function matchInitialMaster(
  all: readonly LogSource[],
  servers: readonly LogSource[],
  mentioned: MentionedNodes,
): [LogSource, string][] {
  if (mentioned.masters.size !== 1) return [];
  const sentinels = all.filter(({ kind }) => kind === 'sentinel');
  const key = sentinels.map(initialMasterOf).find((each) => each !== null);
  if (key === undefined || key === null) return [];
  const firstFailoverMs = Math.min(
    ...sentinels.flatMap(({ events }) => events.filter(isMasterChange).map((e) => e.localMs)),
  );
  const masters = servers.filter(({ roles }) => roles[0]?.role === 'M' && roles[0].fromMs < firstFailoverMs);
  return masters.length === 1 ? [[masters[0]!, key]] : [];
}

function isMasterChange({ event }: { readonly event: string }): boolean {
  return event === '+failover-state-send-slaveof-noone' || event === '+switch-master';
}

function initialMasterOf(source: LogSource): string | null {
  for (const { event, message } of source.events) {
    const { masterHost, masterPort } = parseInstance(message);
    if (masterPort !== '') return addressKey({ host: masterHost, port: masterPort });
    const { from, fromPort } = parseSwitch(message);
    if (event === '+switch-master' && fromPort !== '') return addressKey({ host: from, port: fromPort });
  }
  return null;
}

/** The addresses that a server replicated from; none of them can be its own. */
function mastersOf(source: LogSource): ReadonlySet<string> {
  const keys = source.events.flatMap(({ event, message }) =>
    event === 'replica-connecting' || event === 'role-changed' ? [message.replace('replica ', '')] : [],
  );
  return new Set(keys.map(normalizeAddress));
}
