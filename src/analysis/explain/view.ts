/** What a Sentinel knows about one master at an instant, with names for addresses and ms after time zero. */
import { reportedVoteCounts } from '../../../models/sentinel/election.ts';
import { FAILOVER_STATE_TEXT, NONE, O_DOWN, S_DOWN, SLAVE } from '../../../models/sentinel/flags.ts';
import { saysMasterDown } from '../../../models/sentinel/objectiveDown.ts';
import { infoPeriodMs } from '../../../models/sentinel/pacing.ts';
import { votesNeeded } from '../../../models/sentinel/quorum.ts';
import { type DemotionWait, demotionWait } from '../../../models/sentinel/roles.ts';
import { type Candidate, type Unfitness, unfitness } from '../../../models/sentinel/selection.ts';
import { nextAttemptUs } from '../../../models/sentinel/starting.ts';
import { type Address, type Instance, linkOf, type SentinelState } from '../../../models/sentinel/state.ts';
import { type DownReason, downReason, silentSinceUs } from '../../../models/sentinel/subjectiveDown.ts';
import { toMs } from '../../util/time.ts';

/** Another Sentinel that this one knows. */
export interface PeerView {
  readonly name: string;
  /** It is connected, and not held for down. */
  readonly reachable: boolean;
  /** It said within the last 5 s that the master is down (S-ASK-2). */
  readonly saysDown: boolean;
  /** Whom it voted for, by its last answer, and in which epoch; null: nobody, or the answer is too old. */
  readonly vote: { readonly candidate: string; readonly epoch: number } | null;
}

export interface ReplicaView extends Candidate {
  readonly name: string;
  /** Why it could not be promoted now. */
  readonly unfitness: Unfitness | null;
  readonly infoPeriodMs: number;
  /** Null: there has been none. */
  readonly lastInfoAt: number | null;
  /** The role that its INFO shows, and since when this Sentinel knows. */
  readonly roleReported: 'master' | 'replica';
  readonly roleReportedAt: number;
  /** What its demotion waits for, where it is a second master, and since when. */
  readonly demotion: Pick<DemotionWait, 'waitMs' | 'reason'> & { readonly since: number };
}

export interface MasterView {
  readonly master: string;
  /** The node that this Sentinel names as master. */
  readonly host: string;
  /** Why it would be held for down now. */
  readonly downReason: DownReason | null;
  /** How long nothing valid was heard (S-SDOWN-1), and from when that is counted. */
  readonly silenceMs: number;
  readonly silentSince: number | null;
  /** It has answered PING since then, but with an error, which is no valid reply (S-PING-4). */
  readonly answersWithErrors: boolean;
  readonly roleReportedAt: number;
  readonly subjectivelyDown: boolean;
  readonly objectivelyDown: boolean;
  readonly downAfterMs: number;
  readonly failoverTimeoutMs: number;
  readonly electionTimeoutMs: number;
  readonly quorum: number;
  readonly attemptUnderWay: boolean;
  readonly failoverState: (typeof FAILOVER_STATE_TEXT)[number];
  /** This Sentinel's own last vote; null: none. */
  readonly vote: PeerView['vote'];
  /** Before this no attempt starts (S-START-2); null: nothing holds it back. */
  readonly nextAttemptAt: number | null;
  /** Who voted for this Sentinel, as it counts them, and how many have to (S-ELECT-1, S-ELECT-2). */
  readonly voters: readonly string[];
  readonly votesNeeded: number;
  readonly peers: readonly PeerView[];
  readonly replicas: readonly ReplicaView[];
  readonly tilt: boolean;
}

/** How to read the state of one Sentinel. */
export interface Reader {
  readonly name: string;
  readonly wallUs: number;
  /** Wall clock → ms after time zero. */
  momentOf(wallUs: number): number;
  nameOf(address: Address): string;
  nameOfId(id: string): string;
}

function peerView(state: SentinelState, entry: Instance, reader: Reader): PeerView {
  const { leader, leaderEpoch, flags, address } = entry;
  return {
    name: reader.nameOf(address),
    reachable: !linkOf(state, entry).disconnected && (flags & S_DOWN) === 0,
    saysDown: saysMasterDown(entry),
    vote: leader === '' ? null : { candidate: reader.nameOfId(leader), epoch: leaderEpoch },
  };
}

function replicaView(state: SentinelState, replica: Instance, reader: Reader): ReplicaView {
  const { slavePriority, slaveReplOffset, runId, infoRefreshUs } = replica;
  const { waitMs, reason, sinceUs } = demotionWait(state, replica);
  return {
    name: reader.nameOf(replica.address),
    slavePriority,
    slaveReplOffset,
    runId,
    unfitness: unfitness(state, replica, reader.wallUs),
    infoPeriodMs: infoPeriodMs(state, replica),
    lastInfoAt: infoRefreshUs === 0 ? null : reader.momentOf(infoRefreshUs),
    roleReported: replica.roleReported === SLAVE ? 'replica' : 'master',
    roleReportedAt: reader.momentOf(replica.roleReportedUs),
    demotion: { waitMs, reason, since: reader.momentOf(sinceUs) },
  };
}

/** Tables have an order of their own, which means nothing to a reader. */
function byName<Each extends { readonly name: string }>(views: Each[]): Each[] {
  return views.sort((a, b) => (a.name < b.name ? -1 : Number(a.name > b.name)));
}

function votersOf(
  state: SentinelState,
  master: Instance,
  peers: readonly Instance[],
  reader: Reader,
): string[] {
  const own = master.leader === state.myId && master.leaderEpoch === master.failoverEpoch;
  const others = peers.filter((entry) => reportedVoteCounts(state, entry) && entry.leader === state.myId);
  return [...(own ? [reader.name] : []), ...others.map(({ address }) => reader.nameOf(address)).sort()];
}

/** The view of one master record. */
export function masterView(state: SentinelState, master: Instance, reader: Reader): MasterView {
  const link = linkOf(state, master);
  const since = silentSinceUs(link);
  const nextUs = nextAttemptUs(master);
  const peers = master.sentinelIds.map((id) => state.instances[id]!);
  const replicas = master.replicaIds.map((id) => state.instances[id]!);
  return {
    master: master.name,
    host: reader.nameOf(master.address),
    downReason: downReason(state, master, link, reader.wallUs),
    silenceMs: since === 0 ? 0 : toMs(reader.wallUs - since),
    silentSince: since === 0 ? null : reader.momentOf(since),
    answersWithErrors: link.actPingUs !== 0 && link.lastPongUs > link.actPingUs,
    roleReportedAt: reader.momentOf(master.roleReportedUs),
    subjectivelyDown: (master.flags & S_DOWN) !== 0,
    objectivelyDown: (master.flags & O_DOWN) !== 0,
    downAfterMs: master.downAfterMs,
    failoverTimeoutMs: master.failoverTimeoutMs,
    electionTimeoutMs: Math.min(state.periods.electionTimeoutMs, master.failoverTimeoutMs),
    quorum: master.quorum,
    attemptUnderWay: master.failoverState !== NONE,
    failoverState: FAILOVER_STATE_TEXT[master.failoverState]!,
    vote:
      master.leader === '' ? null : { candidate: reader.nameOfId(master.leader), epoch: master.leaderEpoch },
    nextAttemptAt: nextUs === 0 ? null : reader.momentOf(nextUs),
    voters: votersOf(state, master, peers, reader),
    votesNeeded: votesNeeded(peers.length + 1, master.quorum),
    peers: byName(peers.map((entry) => peerView(state, entry, reader))),
    replicas: byName(replicas.map((replica) => replicaView(state, replica, reader))),
    tilt: state.tilt,
  };
}

/** Who says that the master is down, the Sentinel itself first (S-ODOWN-1). */
export function agreeing(view: MasterView, self: string): string[] {
  return [self, ...view.peers.filter(({ saysDown }) => saysDown).map(({ name }) => name)];
}

/** It can have no quorum, and nobody to promote. */
export function knowsNobody({ peers, replicas }: MasterView): boolean {
  return peers.length === 0 && replicas.length === 0;
}

/** Others that this Sentinel cannot reach. */
export function unreachable({ peers }: MasterView): string[] {
  return peers.filter(({ reachable }) => !reachable).map(({ name }) => name);
}
