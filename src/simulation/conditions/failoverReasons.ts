/** Says why a master that must be replaced is not yet. Each function returns clauses without a final full stop. */

import { TILT_PERIOD_MS } from '../../../models/sentinel/periods.ts';
import { majority } from '../../../models/sentinel/quorum.ts';
import type { Ineligibility } from '../../../models/sentinel/selection.ts';
import type { Address } from '../../../models/sentinel/state.ts';
import { unreachableSince } from '../../domain/metrics/outageStart.ts';
import { FAILOVER_OUTCOMES } from '../../domain/runResult/outcomeTexts.ts';
import { groupBy } from '../../util/sorted.ts';
import { formatList, pluralize } from '../../util/text/format.ts';
import { presentNodeAt } from '../run/addressResolution.ts';
import { processOf, runningSentinels } from '../run/nodeRoles.ts';
import { citeSetting } from './governingSetting.ts';
import { dialledNode, reaches } from './reachability.ts';
import { refusedAttemptOf } from './refusedPromotion.ts';
import { doesQuorumDecide, nodeOfInstance, type SentinelFacts } from './sentinelFacts.ts';
import { citeTime, statesText, unavailabilityOf } from './unavailableNodes.ts';
import { hasAddressOfMaster, hasLostMaster, type WriteFacts } from './writeFacts.ts';

const addressText = ({ hostname, ip, port }: Address): string => `${hostname || ip}:${port}`;

/** Since when a pause or a partition has kept the master from answering. */
function sinceText(facts: WriteFacts, sentinel = ''): string {
  const sinceMs = unreachableSince(facts.document, facts.master, sentinel, facts.nowMs);
  return sinceMs === null ? '' : ` (since ${citeTime(facts, sinceMs)})`;
}

/** What is wrong with the master. */
export function masterProblemText(facts: WriteFacts): string {
  const { cluster, master, server, sentinels } = facts;
  if (processOf(cluster, master).status === 'stopped') return `${master} is paused${sinceText(facts)}`;
  const state = unavailabilityOf(facts, master);
  if (state !== undefined) return `${master} is ${state}`;
  const { replicaof } = server!.config;
  const followed = replicaof && (presentNodeAt(cluster, replicaof, master) ?? replicaof.host);
  if (followed !== null) return `${master} runs as a replica of ${followed === master ? 'itself' : followed}`;
  const missing = sentinels.map(({ name }) => name).filter((name) => !reaches(cluster, name, master));
  if (missing.length > 0)
    return `${master} is cut off from ${formatList(missing)}${sinceText(facts, missing[0])}`;
  const hasMoved = sentinels.length > 0 && !sentinels.some((each) => hasAddressOfMaster(facts, each));
  // The reason for a lost master gives the address itself.
  if (hasMoved && !hasLostMaster(facts))
    return `${master} runs, but not at the address that the Sentinels use`;
  return `${master} is running`;
}

export function wrongAddressReason({ sentinels: [first], master }: WriteFacts): string {
  return `the Sentinels monitor ${addressText(first!.address)}, which does not lead to ${master}`;
}

const bestConnected = ({ sentinels }: WriteFacts): SentinelFacts | undefined =>
  sentinels.toSorted((a, b) => b.votes - a.votes || b.reached - a.reached)[0];

const silentPeersOf = ({ cluster }: WriteFacts, { name, silentPeers }: SentinelFacts): string[] =>
  silentPeers.map(({ address }) => nodeOfInstance(cluster, name, address) ?? addressText(address));

function votesText(sentinel: SentinelFacts, facts: WriteFacts): string {
  const { record, votesNeeded } = sentinel;
  if (doesQuorumDecide(sentinel))
    return `with ${citeSetting('quorum', facts)}, a leader needs ${votesNeeded} votes`;
  const { members } = facts;
  const known = record.sentinelIds.length + 1;
  const least = majority(known);
  const votes = `a leader needs ${votesNeeded > least ? 'at least ' : ''}${pluralize(least, 'vote')}`;
  if (known <= members.length) return `${votes} (a majority of ${known})`;
  return `${votes} (a majority of ${known} known Sentinels, including ${known - members.length} removed without SENTINEL RESET)`;
}

export function tooFewSentinelsReason(facts: WriteFacts): string {
  const { members, masterName } = facts;
  const best = bestConnected(facts);
  const silent = best === undefined ? [] : silentPeersOf(facts, best);
  const stateOf = (name: string): string | undefined => (silent.includes(name) ? 'not answering' : undefined);
  const absent = statesText(members, (name) => unavailabilityOf(facts, name, best?.name) ?? stateOf(name));
  if (best === undefined)
    return absent ? `no Sentinel runs: ${absent}` : `no Sentinel monitors ${masterName || 'it'}`;
  const shortfall = `${votesText(best, facts)}, but can get only ${best.votes}`;
  return absent ? `${shortfall}: ${absent}` : shortfall;
}

export function notMonitoredReason(facts: WriteFacts): string {
  const { cluster, sentinels, masterName } = facts;
  const others = runningSentinels(cluster)
    .map(({ name }) => name)
    .filter((name) => !sentinels.some((each) => each.name === name));
  return `${votesText(sentinels[0]!, facts)}, but ${statesText(others, () => `not monitoring ${masterName}`)}`;
}

export function unknownPeersReason(facts: WriteFacts): string {
  const { sentinels } = facts;
  const best = bestConnected(facts)!;
  const known = `${votesText(best, facts)}, and ${best.name} knows ${pluralize(best.record.sentinelIds.length, 'other Sentinel')}`;

  if (new Set(sentinels.map(({ state }) => state.myId)).size < sentinels.length)
    return `${known}: they share one myid`;
  return `${known}: no hello message of the rest has reached it through the servers`;
}

export function silentPeersReason(facts: WriteFacts): string {
  const best = bestConnected(facts)!;
  const peers = silentPeersOf(facts, best);
  return `${votesText(best, facts)}, and ${best.name} gets no valid reply from ${formatList([...new Set(peers)].sort())}`;
}

const INELIGIBLE: Readonly<Record<Ineligibility['test'], string>> = {
  down: 'marked as down for lack of valid replies',
  disconnected: 'not connected to the Sentinel',
  silent: 'not replying to the Sentinel',
  'priority-0': 'excluded by replica-priority 0',
  'old-info': 'not answering INFO',
  'link-down': 'without a link to the master for too long',
  'never-linked': 'without a link to the master since its start, which excludes it before Redis 6.2.2',
};

export function ineligibleReplicasReason(facts: WriteFacts): string {
  const { cluster, candidates, replicas } = facts;
  const { name: sentinel, replicas: known } = candidates[0]!;
  const stateOf = (name: string): string => {
    const entry = known.findLast(({ address }) => nodeOfInstance(cluster, sentinel, address) === name);
    if (entry === undefined)
      return "unknown to the Sentinels, which learn of replicas only from the master's INFO";
    const { ip: host, port } = entry.address;
    if (dialledNode(cluster, sentinel, { host, port }) !== name)
      return `not reachable at ${addressText(entry.address)}`;
    return INELIGIBLE[entry.obstacle!];
  };
  return `no replica can be promoted: ${statesText(replicas, (name) => unavailabilityOf(facts, name, sentinel) ?? stateOf(name))}`;
}

export function refusedPromotionReason(facts: WriteFacts): string {
  return `the leader selected ${refusedAttemptOf(facts)!.to}, which rejects its commands`;
}

export function stuckPromotionReason(facts: WriteFacts): string {
  const { name, state, record } = facts.sentinels.find(({ attempt }) => attempt === 'promotion')!;
  const address = state.instances[record.promotedSlaveId]?.address;
  const selected = address && nodeOfInstance(facts.cluster, name, address);
  if (selected === undefined) return `${name} is elected, but has promoted no replica`;
  const problem = unavailabilityOf(facts, selected, name);
  const why = problem === undefined ? 'does not become a master' : `is ${problem}`;
  return `the leader has selected ${selected}, which ${why}. It gives up only after ${citeSetting('failover-timeout', facts)}`;
}

export function undecidedElectionReason(facts: WriteFacts): string {
  return `no candidate wins the election: ${votesText(facts.candidates[0]!, facts)}`;
}

function lastAttemptText(facts: WriteFacts): string {
  const { document, masterName, nowMs, candidates } = facts;
  const attempts = document.failovers.filter(({ master, tryAt }) => master === masterName && tryAt <= nowMs);
  const round = attempts.filter(({ epoch }) => epoch === attempts.at(-1)!.epoch);
  const last = round.find(({ electedAt }) => electedAt !== null) ?? round[0];
  if (last === undefined) return 'the Sentinels have voted in an earlier attempt';
  const attempt = `the attempt at ${citeTime(facts, last.tryAt)}`;
  if (last.outcome === 'completed') return `the Sentinels have voted in ${attempt}`;
  if (last.outcome === 'unfinished' || last.promotedAt !== null)
    return `${last.leader} did not finish ${attempt}`;
  if (last.outcome !== 'not-elected') return `${attempt} failed: ${FAILOVER_OUTCOMES[last.outcome].ended}`;
  return `${attempt} ${round.length > 1 ? 'ended in a split vote' : 'got too few votes'}: ${votesText(candidates[0]!, facts)}`;
}

export const retryReason = (facts: WriteFacts): string =>
  `${lastAttemptText(facts)}. The next one must wait 2 × ${citeSetting('failover-timeout', facts)}`;

function tiltTriggerOf({ document, nowMs }: WriteFacts, names: readonly string[]): string {
  const action = document.actions.findLast(
    (each) =>
      each.t <= nowMs &&
      ['clock', 'resume'].includes(each.do) &&
      each.args.flat().some((name) => names.includes(String(name))),
  );
  if (action !== undefined && nowMs - action.t < TILT_PERIOD_MS + 1000)
    return action.do === 'clock' ? 'a clock jump' : 'a pause';
  const hasFailedLookup = document.events.some(({ t, event }) => t <= nowMs && event === 'resolve-failed');
  return hasFailedLookup ? 'each slow DNS lookup' : 'a stall of over 2 s';
}

export function tiltReason(facts: WriteFacts): string {
  const { sentinels } = facts;
  const names = sentinels.filter(({ state }) => state.tilt).map(({ name }) => name);
  return `${statesText(names, () => 'in TILT mode')}, which suspends failovers for 30 s after ${tiltTriggerOf(facts, names)}`;
}

export function disagreementReason({ sentinels }: WriteFacts): string {
  const sides = [...groupBy(sentinels, ({ master, address }) => master ?? addressText(address))];
  const texts = sides.map(([master, side]) => `${master} for ${formatList(side.map(({ name }) => name))}`);
  return `the Sentinels monitor different masters: ${texts.join('; ')}`;
}
