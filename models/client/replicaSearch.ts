/**
 * How the generic client finds a replica to read from, following common client libraries. The first Sentinel
 * that answers reports the replicas and the master. Replicas that are down or disconnected are skipped, the
 * others are tried from a random starting index, and the master is tried last. ROLE is not checked.
 */
import type { Reply, Request } from '../commands.ts';
import type { Host } from '../process.ts';
import { drawBelow } from '../random.ts';
import { wordBehind } from '../replyMap.ts';
import { authenticate } from './authenticate.ts';
import { TIMEOUT_LATENESS_US } from './calibration.ts';
import { bulkStringsOf, DISCOVERY_TIMEOUT_US } from './discovery.ts';
import type { Candidate, ReplicaSearch, Searcher } from './state.ts';

export function startSearch(searcher: Searcher, host: Host): void {
  askSentinel(searcher, host, 0);
}

function askSentinel(searcher: Searcher, host: Host, sentinel: number): void {
  searcher.search = null;
  const target = searcher.sentinels[sentinel];
  if (target === undefined) return;
  const ip = host.resolve(target.host);
  if (ip === null) {
    askSentinel(searcher, host, sentinel + 1);
    return;
  }
  const connection = host.connect(ip, target.port);
  const skipReplies = authenticate(host, connection, target.password, target.user);
  host.send(connection, sentinelQuery('REPLICAS', searcher));
  host.send(connection, sentinelQuery('GET-MASTER-ADDR-BY-NAME', searcher));
  searcher.search = {
    sentinel,
    step: 'asking',
    connection,
    skipReplies,
    replicas: [],
    candidates: [],
    deadlineUs: searchDeadlineUs(searcher, host),
  };
}

function sentinelQuery(subcommand: string, { masterName }: Searcher): Request {
  return { kind: 'SENTINEL', words: [subcommand, masterName] };
}

function searchDeadlineUs({ timer }: Searcher, host: Host): number {
  return host.nowUs + DISCOVERY_TIMEOUT_US + drawBelow(timer, TIMEOUT_LATENESS_US);
}

/**
 * Gives up on the current Sentinel or candidate node and tries the next. Sets `searcher.search` to null if
 * none is left.
 */
export function searchNext(searcher: Searcher, host: Host): void {
  const search = searcher.search!;
  host.close(search.connection);
  if (search.step === 'asking') askSentinel(searcher, host, search.sentinel + 1);
  else tryCandidate(searcher, host, search);
}

/** Handles a reply from the queried Sentinel. */
export function onSearchReply(searcher: Searcher, host: Host, reply: Reply): void {
  const search = searcher.search!;
  if (search.skipReplies > 0) {
    search.skipReplies--;
  } else if (reply.kind === 'error') {
    searchNext(searcher, host);
  } else if (isListOfMaps(reply)) {
    search.replicas.push(...usableReplicas(reply));
  } else {
    host.close(search.connection);
    search.candidates = [...rotateRandomly(searcher, search.replicas), ...masterOf(reply)];
    tryCandidate(searcher, host, search);
  }
}

function tryCandidate(searcher: Searcher, host: Host, search: ReplicaSearch): void {
  searcher.search = null;
  const candidate = search.candidates.shift();
  if (candidate === undefined) return;
  const address = host.resolve(candidate.host);
  if (address === null) {
    tryCandidate(searcher, host, search);
    return;
  }
  search.step = 'connecting';
  search.connection = host.connect(address, candidate.port);
  search.deadlineUs = searchDeadlineUs(searcher, host);
  searcher.search = search;
}

function rotateRandomly({ choice }: Searcher, replicas: readonly Candidate[]): Candidate[] {
  if (replicas.length < 2) return [...replicas];
  const first = drawBelow(choice, replicas.length);
  return [...replicas.slice(first), ...replicas.slice(0, first)];
}

/**
 * Tells the two replies apart: the replica list contains maps, while the master's address is two strings or
 * null.
 */
function isListOfMaps(reply: Reply): boolean {
  if (reply.kind !== 'array' || reply.items === null) return false;
  return reply.items[0]?.kind !== 'bulk';
}

const UNUSABLE_FLAGS = ['s_down', 'o_down', 'disconnected'];

function usableReplicas(reply: Reply): Candidate[] {
  return itemsOf(reply).flatMap((item) => {
    const flags = wordBehind(item, 'flags').split(',');
    if (UNUSABLE_FLAGS.some((flag) => flags.includes(flag))) return [];
    return [{ host: wordBehind(item, 'ip'), port: Number(wordBehind(item, 'port')) }];
  });
}

function masterOf(reply: Reply): Candidate[] {
  const [host, port] = bulkStringsOf(reply);
  return typeof host === 'string' ? [{ host, port: Number(port) }] : [];
}

function itemsOf(reply: Reply): readonly Reply[] {
  return reply.kind === 'array' ? (reply.items ?? []) : [];
}
