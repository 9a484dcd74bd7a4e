/** The conditions for a write while the master must be replaced. */

import { processOf } from '../run/nodeRoles.ts';
import {
  disagreementReason,
  ineligibleReplicasReason,
  notMonitoredReason,
  refusedPromotionReason,
  retryReason,
  silentPeersReason,
  stuckPromotionReason,
  tiltReason,
  tooFewSentinelsReason,
  undecidedElectionReason,
  unknownPeersReason,
  wrongAddressReason,
} from './failoverReasons.ts';
import { citeSetting } from './governingSetting.ts';
import { packetLossBetween } from './reachability.ts';
import { refusedAttemptOf } from './refusedPromotion.ts';
import type { SentinelFacts } from './sentinelFacts.ts';
import { hasEligibleReplica } from './sentinelFacts.ts';
import { unavailableText } from './unavailableNodes.ts';
import type { WriteCondition } from './writeCondition.ts';
import type { WriteFacts } from './writeFacts.ts';
import { canLead, hasLostMaster, isMarkedDown, isMissedByTooFew } from './writeFacts.ts';

/** An election takes a round trip, and a promotion shows in the next INFO, which is polled every second. */
const ELECTION_MS = 1000;
const PROMOTION_MS = 2000;

/** A Sentinel notices a partition only after a while, but no timer ends it. */
const reachesReplica = ({ cluster, replicas }: WriteFacts, { name, attempt }: SentinelFacts): boolean =>
  attempt === 'promotion' || replicas.some((replica) => packetLossBetween(cluster, name, replica) < 1);

export const FAILOVER_CONDITIONS: readonly WriteCondition[] = [
  {
    name: 'wrong-address',
    text: "the Sentinels' address for the master leads to no server",
    isUnmet: hasLostMaster,
    reason: wrongAddressReason,
  },
  {
    name: 'master-seen',
    text: 'too few Sentinels miss the master',
    settings: ['quorum', 'sentinels', 'sites'],
    isUnmet: isMissedByTooFew,
    reason: (facts) =>
      `the client cannot reach it either, but the other Sentinels do, so ${citeSetting('quorum', facts)} is not met`,
  },
  {
    name: 'too-few-sentinels',
    text: 'too few Sentinels run and reach each other',
    settings: ['quorum', 'sentinels', 'hosts', 'sites'],
    isUnmet: ({ sentinels }) => !sentinels.some((each) => canLead(each, each.reached)),
    reason: tooFewSentinelsReason,
  },
  {
    name: 'not-monitored',
    text: 'too few Sentinels monitor the master',
    isUnmet: ({ sentinels }) => !sentinels.some((each) => canLead(each, sentinels.length)),
    reason: notMonitoredReason,
  },
  {
    name: 'master-never-heard',
    text: 'the Sentinels have not heard from the master since their start or reset',
    isUnmet: ({ sentinels }) =>
      sentinels.every(({ record, replicas }) => record.runId === '' && replicas.length === 0),
    reason: () =>
      'the Sentinels have had no INFO from it since their start or reset, so they know no replica',
  },
  {
    name: 'unknown-sentinels',
    text: 'the Sentinels do not know each other',
    isUnmet: ({ sentinels }) => !sentinels.some((each) => canLead(each, each.record.sentinelIds.length + 1)),
    reason: unknownPeersReason,
  },
  {
    name: 'silent-sentinels',
    text: 'the Sentinels do not answer each other',
    isUnmet: ({ candidates, sentinels }) =>
      candidates.length === 0 && !sentinels.some(({ state }) => state.tilt),
    reason: silentPeersReason,
  },
  {
    name: 'no-replica',
    text: 'no replica runs',
    settings: ['replicas'],
    isUnmet: ({ cluster, replicas }) =>
      replicas.every((name) => processOf(cluster, name).status !== 'running'),
    reason: (facts) =>
      `no replica can take over: ${unavailableText(facts, facts.replicas) || 'there is none'}`,
  },
  {
    name: 'tilt',
    text: 'the Sentinels are in TILT mode',
    isUnmet: ({ candidates, sentinels, quorum }) => {
      const active = sentinels.filter(({ state }) => !state.tilt).length;
      return active < sentinels.length && (active < quorum || candidates.every(({ state }) => state.tilt));
    },
    reason: tiltReason,
  },
  {
    name: 'no-eligible-replica',
    text: 'no replica is eligible for promotion',
    timers: [
      {
        name: 'down-after-milliseconds',
        text: 'a link may be down for 10 ×',
        applies: ({ candidates }) => candidates[0]!.replicas.some(({ obstacle }) => obstacle === 'link-down'),
      },
    ],
    settings: ['replica-priority', 'replicas'],
    isUnmet: (facts) =>
      !facts.candidates.some((each) => hasEligibleReplica(each) && reachesReplica(facts, each)),
    reason: ineligibleReplicasReason,
  },
  {
    name: 'refused-promotion',
    text: 'the selected replica rejects the commands that would promote it',
    isUnmet: (facts) => refusedAttemptOf(facts) !== undefined,
    reason: refusedPromotionReason,
  },
  {
    name: 'stuck-promotion',
    text: 'the selected replica does not become the master',
    settings: ['failover-timeout'],
    isUnmet: ({ candidates }) =>
      candidates.some(({ attempt, stepMs }) => attempt === 'promotion' && stepMs > PROMOTION_MS),
    reason: stuckPromotionReason,
  },
  {
    name: 'promotion',
    text: 'the leader promotes a replica, and waits for it to confirm',
    isRoutine: true,
    isUnmet: ({ candidates }) => candidates.some(({ attempt }) => attempt === 'promotion'),
  },
  {
    name: 'undecided-election',
    text: 'no Sentinel gets enough votes',
    settings: ['failover-timeout'],
    isUnmet: ({ candidates }) =>
      candidates.some(({ attempt, stepMs }) => attempt === 'election' && stepMs > ELECTION_MS),
    reason: (facts, setting) =>
      `${undecidedElectionReason(facts)}. An election lasts 10 s, or at most ${setting}`,
  },
  {
    name: 'election',
    text: 'the Sentinels elect a leader',
    isRoutine: true,
    isUnmet: ({ candidates }) => candidates.some(({ attempt }) => attempt === 'election'),
  },
  {
    name: 'different-masters',
    text: 'the Sentinels disagree about which server is the master',
    isUnmet: ({ sentinels, master, quorum }) =>
      sentinels.filter((each) => each.master === master).length < quorum,
    reason: disagreementReason,
  },
  {
    name: 'earlier-failover',
    text: 'the leader of the last failover still repoints replicas',
    settings: ['failover-timeout'],
    isUnmet: ({ sentinels, quorum }) =>
      sentinels.filter(({ attempt }) => attempt !== 'reconfiguration').length < quorum,
    reason: (_, setting) => `the leader of the last failover still repoints replicas, for up to ${setting}`,
  },
  {
    name: 'master-is-replica',
    text: 'the master answers as a replica',
    settings: ['down-after-milliseconds'],
    isUnmet: (facts) => facts.server?.config.replicaof != null && !isMarkedDown(facts),
    reason: (_, setting) =>
      `the Sentinels still take it for the master, and mark it as down only after ${setting} plus 20 s`,
  },
  {
    name: 'final-save',
    text: 'the master saves its data before it exits',
    settings: ['down-after-milliseconds'],
    isUnmet: (facts) => facts.server?.save?.client === null && !isMarkedDown(facts),
    reason: (_, setting) =>
      `it serves no client meanwhile, and the Sentinels replace it only after ${setting}`,
  },
  {
    name: 'detection',
    text: 'the Sentinels wait for a reply from the master',
    settings: ['down-after-milliseconds'],
    cost: { when: 'when the master stays down', msPerUnit: 1 },
    isRoutine: true,
    isUnmet: (facts) => !isMarkedDown(facts),
    reason: (_, setting) => `the Sentinels wait for a reply before they act: ${setting}`,
  },
  {
    name: 'retry',
    text: 'the Sentinels wait for their next attempt',
    settings: ['failover-timeout'],
    cost: { when: 'after a split vote or another failed attempt', msPerUnit: 2 },
    isUnmet: ({ candidates }) =>
      candidates.every(({ mustWait, seesMasterDown }) => mustWait || !seesMasterDown) &&
      candidates.some(({ mustWait }) => mustWait),
    reason: retryReason,
  },
  {
    name: 'agreement',
    text: 'the Sentinels have yet to agree that the master is down',
    isRoutine: true,
    isUnmet: ({ candidates }) => !candidates.some(({ hasQuorum, mustWait }) => hasQuorum && !mustWait),
  },
];
