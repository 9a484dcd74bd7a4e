/** Collects the nodes that the logs mention: data nodes by address, Sentinels by id. */
import { parseInstance, parseSwitch, parseVote } from '../../../domain/runResult/eventPayloads.ts';
import { addressKey, type LogAddress, parseAddress } from './address.ts';
import type { LogSource, SourceEvent } from './logSources.ts';

export interface MentionedNodes {
  /** The data nodes that Sentinels mention or that servers replicate from, by `host:port`, in order of first mention. */
  readonly data: ReadonlyMap<string, LogAddress>;
  /** Maps a Sentinel's id to the addresses at which its peers saw it. */
  readonly sentinels: ReadonlyMap<string, readonly LogAddress[]>;
  /** The ids of the Sentinels that each log mentions as peers. */
  readonly peersOf: ReadonlyMap<LogSource, ReadonlySet<string>>;
  /** The names of the monitored masters. */
  readonly masters: ReadonlySet<string>;
}

interface MutableNodes {
  readonly data: Map<string, LogAddress>;
  readonly sentinels: Map<string, LogAddress[]>;
  readonly peersOf: Map<LogSource, Set<string>>;
  readonly masters: Set<string>;
}

/** The events in which a server names its master. */
const MASTER_EVENTS = new Set(['replica-connecting', 'replica-reconnecting', 'role-changed']);

export function collectMentionedNodes(sources: readonly LogSource[]): MentionedNodes {
  const nodes: MutableNodes = {
    data: new Map(),
    sentinels: new Map(),
    peersOf: new Map(),
    masters: new Set(),
  };
  for (const source of sources) {
    if (source.kind !== 'sentinel') continue;
    const peers = new Set<string>();
    nodes.peersOf.set(source, peers);
    for (const id of source.ownIds) addSentinel(nodes, id, null);
    for (const event of source.events) addFromEvent(nodes, peers, event);
  }
  for (const { event, message } of sources.flatMap(({ kind, events }) => (kind === 'server' ? events : []))) {
    const address = MASTER_EVENTS.has(event) ? parseAddress(message.replace('replica ', '')) : null;
    if (address !== null) addDataNode(nodes, address);
  }
  return nodes;
}

function addFromEvent(nodes: MutableNodes, peers: Set<string>, { event, message }: SourceEvent): void {
  if (event === '+switch-master') {
    const { master, from, fromPort, to, toPort } = parseSwitch(message);
    if (master === '') return;
    nodes.masters.add(master);
    addDataNode(nodes, { host: from, port: fromPort });
    addDataNode(nodes, { host: to, port: toPort });
  } else if (event === '+vote-for-leader') {
    addSentinel(nodes, parseVote(message).candidate, null);
  } else if (event === 'vote-received') {
    const [voter = '', , , candidate = ''] = message.split(' ');
    addSentinel(nodes, candidate, null);
    addSentinel(nodes, voter, null);
    peers.add(voter);
  } else if (event === '+config-update-from' && parseInstance(message).type === '') {
    // The line is cut off within or after the id.
    peers.add(message.slice('sentinel '.length));
  } else {
    addFromInstance(nodes, peers, message);
  }
}

function addFromInstance(nodes: MutableNodes, peers: Set<string>, message: string): void {
  const { type, name: id, host, port, master, masterHost, masterPort } = parseInstance(message);
  if (master === '') return;
  addDataNode(nodes, { host: masterHost, port: masterPort });
  nodes.masters.add(master);
  if (type !== 'sentinel') {
    addDataNode(nodes, { host, port });
    return;
  }
  // Up to Redis 2.8, a Sentinel was named by its address instead of an id.
  if (parseAddress(id) !== null) return;
  peers.add(id);
  addSentinel(nodes, id, { host, port });
}

function addDataNode(nodes: MutableNodes, address: LogAddress): void {
  const key = addressKey(address);
  if (!nodes.data.has(key)) nodes.data.set(key, address);
}

function addSentinel(nodes: MutableNodes, id: string, address: LogAddress | null): void {
  if (!/^[0-9a-f]{40}$/.test(id)) return;
  const known = nodes.sentinels.get(id) ?? [];
  if (address !== null && !known.some((each) => addressKey(each) === addressKey(address)))
    known.push(address);
  nodes.sentinels.set(id, known);
}
