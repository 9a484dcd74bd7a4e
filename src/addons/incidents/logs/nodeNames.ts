/** Assigns node names to the logs, addresses and Sentinel ids of an import. */
import { addressKey, type LogAddress, parseAddress } from './address.ts';
import type { Identities } from './identifySources.ts';
import { type LogSource, sourceKeys, sourceLabel } from './logSources.ts';
import type { MentionedNodes } from './mentionedNodes.ts';

/** Names given by the user: maps an address, host, Sentinel id, file or container to a node name. */
export type UserNames = ReadonlyMap<string, string>;

export interface LogNodeNames {
  readonly sourceName: (source: LogSource) => string;
  readonly dataName: (address: LogAddress) => string;
  readonly sentinelName: (id: string) => string;
  /** The user's keys that match nothing in the logs. */
  readonly unused: () => readonly string[];
  /**
   * The addresses, hosts, ids, files and containers to which the user can give a name, for typo suggestions.
   */
  readonly validKeys: readonly string[];
  /** The name of each log. */
  readonly logs: readonly string[];
}

interface Context {
  readonly sources: readonly LogSource[];
  readonly mentioned: MentionedNodes;
  readonly identities: Identities;
  readonly userNames: UserNames;
  readonly used: Set<string>;
  /** The number of servers, and of Sentinels, on each host. */
  readonly serversOn: ReadonlyMap<string, number>;
  readonly sentinelsOn: ReadonlyMap<string, number>;
}

export function assignNodeNames(
  sources: readonly LogSource[],
  mentioned: MentionedNodes,
  identities: Identities,
  userNames: UserNames,
): LogNodeNames {
  const context: Context = {
    sources,
    mentioned,
    identities,
    userNames,
    used: new Set(),
    serversOn: countOf([...mentioned.data.values()].map(({ host }) => host)),
    sentinelsOn: countOf(
      [...mentioned.sentinels.values()].flatMap((all) => [...new Set(all.map(({ host }) => host))]),
    ),
  };
  const sourceNames = nameSources(context);
  const byKey = new Map<string, string>();
  for (const source of sources) {
    for (const key of identities.get(source)?.keys ?? []) byKey.set(key, sourceNames.get(source)!);
  }
  for (const [key, address] of mentioned.data) {
    if (!byKey.has(key))
      byKey.set(key, userNameFor(context, dataKeys(address)) ?? defaultDataName(context, address));
  }
  for (const [id, addresses] of mentioned.sentinels) {
    if (byKey.has(id)) continue;
    byKey.set(
      id,
      userNameFor(context, sentinelKeys(context, id, addresses)) ??
        defaultSentinelName(context, id, addresses),
    );
  }
  const idsByStart = new Map([...mentioned.sentinels.keys()].map((id) => [id.slice(0, 8), id]));
  /** An id may be cut off with its line. */
  const wholeId = (id: string) => {
    const whole = idsByStart.get(id.slice(0, 8));
    return whole?.startsWith(id) ? whole : id;
  };
  return {
    sourceName: (source) => sourceNames.get(source)!,
    dataName: (address) => byKey.get(addressKey(address)) ?? unmentionedNodeName(context, address),
    sentinelName: (id) => byKey.get(wholeId(id)) ?? id,
    unused: () => [...userNames.keys()].filter((key) => !context.used.has(key)),
    validKeys: validKeysOf(context),
    logs: sources.map((source) => sourceKeys(source).at(-1)!),
  };
}

/** The user's name for the first of the keys that has one, or null. Marks all matching keys as used. */
function userNameFor(context: Context, keys: readonly string[]): string | null {
  let name: string | null = null;
  for (const key of keys) {
    const found = context.userNames.get(key);
    if (found === undefined) continue;
    context.used.add(key);
    name ??= found;
  }
  return name;
}

function nameSources(context: Context): Map<LogSource, string> {
  const names = new Map<LogSource, string>();
  const labels = uniqueLabels(context);
  for (const source of context.sources) {
    const keys = (context.identities.get(source)?.keys ?? []).flatMap((key) =>
      memberKeys(context, source, key),
    );
    names.set(source, userNameFor(context, [...sourceKeys(source), ...keys]) ?? labels.get(source)!);
  }
  return names;
}

function memberKeys(context: Context, source: LogSource, key: string): string[] {
  if (source.kind === 'sentinel') {
    return sentinelKeys(context, key, context.mentioned.sentinels.get(key) ?? []);
  }
  return dataKeys(parseAddress(key)!);
}

/**
 * Derives unique node names from log names. Duplicates use their folder name, a Sentinel that shares a name
 * with a server gets `-sentinel`, and the rest are numbered.
 */
function uniqueLabels({ sources, serversOn, identities }: Context): Map<LogSource, string> {
  const labels = new Map(sources.map((source) => [source, sourceLabel(source)]));
  const kindAndLabel = (source: LogSource) => `${source.kind} ${labels.get(source)}`;
  const files = new Map(
    sources.map((source) => [`${kindAndLabel(source)} ${source.file}`, kindAndLabel(source)]),
  );
  const fileCounts = countOf([...files.values()]);
  for (const source of sources)
    if (fileCounts.get(kindAndLabel(source))! > 1) labels.set(source, folderLabel(source));
  const servers = new Set(
    sources.filter(({ kind }) => kind === 'server').map((source) => labels.get(source)),
  );
  for (const [source, label] of labels) {
    // A log that is not known to be of a host must not get the name of that host's server.
    const isOtherNode = serversOn.has(label) && (source.kind === 'sentinel' || !identities.has(source));
    if (source.kind === 'sentinel' && (isOtherNode || servers.has(label)))
      labels.set(source, `${label}-sentinel`);
    else if (isOtherNode) labels.set(source, `${label}-log`);
  }
  const seen = new Map<string, number>();
  for (const [source, label] of labels) {
    const word = label.replace(/\s+/g, '-');
    const times = (seen.get(word) ?? 0) + 1;
    seen.set(word, times);
    labels.set(source, times === 1 ? word : `${word}-${times}`);
  }
  return labels;
}

/** The log's folder name (`host-a/sentinel.log` → `host-a`), or its usual label if the path has no folder. */
function folderLabel(source: LogSource): string {
  const folder = source.file.split(/[\\/]/).at(-2) ?? '';
  return folder === '' || folder === '.' ? sourceLabel(source) : folder;
}

/**
 * The keys under which the user can name a Redis server: `host:port` or the bare host. A bare host names a
 * Sentinel only if no server runs on it.
 */
function dataKeys(address: LogAddress): string[] {
  return [addressKey(address), address.host];
}

function sentinelKeys(context: Context, id: string, addresses: readonly LogAddress[]): string[] {
  const hosts = addresses.filter(({ host }) => !context.serversOn.has(host)).map(({ host }) => host);
  return [id, ...addresses.map(addressKey), ...hosts];
}

function countOf(keys: readonly string[]): Map<string, number> {
  const counts = new Map<string, number>();
  for (const key of keys) counts.set(key, (counts.get(key) ?? 0) + 1);
  return counts;
}

/** A data node's default name: the host if that is unique, otherwise `host:port`. */
function defaultDataName(context: Context, address: LogAddress): string {
  return context.serversOn.get(address.host)! > 1 ? addressKey(address) : address.host;
}

function defaultSentinelName(context: Context, id: string, addresses: readonly LogAddress[]): string {
  const address = addresses.at(-1);
  if (address === undefined) return `sentinel-${id.slice(0, 8)}`;
  const isOnlyNodeOnHost =
    context.sentinelsOn.get(address.host) === 1 && !context.serversOn.has(address.host);
  return isOnlyNodeOnHost ? address.host : addressKey(address);
}

/** The name for an address that no Sentinel mentions: the user's name for it, otherwise its host. */
function unmentionedNodeName(context: Context, address: LogAddress): string {
  return userNameFor(context, dataKeys(address)) ?? address.host;
}

function validKeysOf({ sources, mentioned }: Context): string[] {
  const addresses = [...mentioned.sentinels.values()].flat();
  return [
    ...mentioned.data.keys(),
    ...addresses.map(addressKey),
    ...mentioned.sentinels.keys(),
    ...sources.flatMap((source) => sourceKeys(source).slice(0, 1)),
  ];
}
