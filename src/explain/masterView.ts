/**
 * A Sentinel's view of one master at one instant, with node names instead of addresses and times in ms after
 * time zero.
 */
import { reportedVoteCounts } from '../../models/sentinel/election.ts';
import { FAILOVER_STATE_TEXT, NONE, O_DOWN, S_DOWN, SLAVE } from '../../models/sentinel/flags.ts';
import { saysMasterDown } from '../../models/sentinel/objectiveDown.ts';
import { infoPeriodMs } from '../../models/sentinel/pacing.ts';
import { votesNeeded } from '../../models/sentinel/quorum.ts';
import { type DemotionWait, demotionWait } from '../../models/sentinel/roles.ts';
import { type Ineligibility, ineligibility, type ReplicaCandidate } from '../../models/sentinel/selection.ts';
import { nextAttemptUs } from '../../models/sentinel/starting.ts';
import { type Address, type Instance, linkOf, type SentinelState } from '../../models/sentinel/state.ts';
import { type DownReason, downReason, silentSinceUs } from '../../models/sentinel/subjectiveDown.ts';
import { toMs } from '../util/time.ts';

/** Another Sentinel, as seen by this one. */
export interface PeerView {
  readonly name: string;
  /** True if the peer is connected and not marked as down. */
  readonly reachable: boolean;
  /** True if the peer reported the master as down within the last 5 s (S-ASK-2). */
  readonly saysDown: boolean;
  /** The vote in the peer's last reply. Null if it reported none or the reply has expired. */
  readonly vote: { readonly candidate: string; readonly epoch: number } | null;
}

export interface ReplicaView extends ReplicaCandidate {
  readonly name: string;
  /** Why the replica cannot be promoted now. Null if it is eligible. */
  readonly ineligibility: Ineligibility | null;
  readonly infoPeriodMs: number;
  /** The time of the last INFO reply, or null if there has been none. */
  readonly lastInfoAt: number | null;
  /** The role in the replica's INFO. `roleReportedAt` is when this Sentinel first saw that role. */
  readonly roleReported: 'master' | 'replica';
  readonly roleReportedAt: number;
  /**
   * If the replica reports itself as master: how long Sentinel waits before demoting it, why, and since when.
   */
  readonly demotion: Pick<DemotionWait, 'waitMs' | 'reason'> & { readonly since: number };
}

export interface MasterView {
  readonly master: string;
  /** The node that this Sentinel reports as master. */
  readonly host: string;
  /** Set if the Sentinel still uses an address that the master's pod has replaced. */
  readonly formerAddress?: string;
  /** Why the master would be marked as down now. Null if it would not be. */
  readonly downReason: DownReason | null;
  /** The time without a valid reply (S-SDOWN-1), counted from `silentSince`. */
  readonly silenceMs: number;
  readonly silentSince: number | null;
  /**
   * True if the master has answered PING during the silence, but with an error, which is not a valid reply
   * (S-PING-4).
   */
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
  /** This Sentinel's own last vote, or null if it has not voted. */
  readonly vote: PeerView['vote'];
  /** The earliest time of the next failover attempt (S-START-2). Null if there is no delay. */
  readonly nextAttemptAt: number | null;
  /**
   * The Sentinels whose votes this Sentinel counts for itself (S-ELECT-1). It needs `votesNeeded` to win
   * (S-ELECT-2).
   */
  readonly voters: readonly string[];
  readonly votesNeeded: number;
  readonly peers: readonly PeerView[];
  readonly replicas: readonly ReplicaView[];
  readonly tilt: boolean;
}

/** Converts the addresses, ids and wall-clock times in one Sentinel's state to node names and run times. */
export interface SentinelStateReader {
  readonly name: string;
  readonly wallUs: number;
  /** Converts a wall-clock time to ms after time zero. */
  toRunMs(wallUs: number): number;
  nameOf(address: Address): string;
  /** True if the address is that of a pod that has a newer one. */
  isFormer(address: Address): boolean;
  nameOfId(id: string): string;
}

/** A Sentinel can know a node twice: at its pod's present address, and at a former one. */
function memberName(address: Address, reader: SentinelStateReader): string {
  return `${reader.nameOf(address)}${reader.isFormer(address) ? ` (former address ${address.ip})` : ''}`;
}

function peerView(state: SentinelState, entry: Instance, reader: SentinelStateReader): PeerView {
  const { leader, leaderEpoch, flags, address } = entry;
  return {
    name: memberName(address, reader),
    reachable: !linkOf(state, entry).disconnected && (flags & S_DOWN) === 0,
    saysDown: saysMasterDown(entry),
    vote: leader === '' ? null : { candidate: reader.nameOfId(leader), epoch: leaderEpoch },
  };
}

function replicaView(state: SentinelState, replica: Instance, reader: SentinelStateReader): ReplicaView {
  const { slavePriority, slaveReplOffset, runId, infoRefreshUs } = replica;
  const { waitMs, reason, sinceUs } = demotionWait(state, replica);
  return {
    name: memberName(replica.address, reader),
    slavePriority,
    slaveReplOffset,
    runId,
    ineligibility: ineligibility(state, replica, reader.wallUs),
    infoPeriodMs: infoPeriodMs(state, replica),
    lastInfoAt: infoRefreshUs === 0 ? null : reader.toRunMs(infoRefreshUs),
    roleReported: replica.roleReported === SLAVE ? 'replica' : 'master',
    roleReportedAt: reader.toRunMs(replica.roleReportedUs),
    demotion: { waitMs, reason, since: reader.toRunMs(sinceUs) },
  };
}

/** Sorts views by name, because the order of Sentinel's hash tables means nothing to a reader. */
function sortByName<Each extends { readonly name: string }>(views: Each[]): Each[] {
  return views.sort((a, b) => (a.name < b.name ? -1 : Number(a.name > b.name)));
}

function votersOf(
  state: SentinelState,
  master: Instance,
  peers: readonly Instance[],
  reader: SentinelStateReader,
): string[] {
  const own = master.leader === state.myId && master.leaderEpoch === master.failoverEpoch;
  const others = peers.filter((entry) => reportedVoteCounts(state, entry) && entry.leader === state.myId);
  return [...(own ? [reader.name] : []), ...others.map(({ address }) => reader.nameOf(address)).sort()];
}

/** Returns a Sentinel's view of one monitored master. */
export function masterView(state: SentinelState, master: Instance, reader: SentinelStateReader): MasterView {
  const link = linkOf(state, master);
  const since = silentSinceUs(link);
  const nextUs = nextAttemptUs(master);
  const peers = master.sentinelIds.map((id) => state.instances[id]!);
  const replicas = master.replicaIds.map((id) => state.instances[id]!);
  return {
    master: master.name,
    host: reader.nameOf(master.address),
    ...(reader.isFormer(master.address) ? { formerAddress: master.address.ip } : {}),
    downReason: downReason(state, master, link, reader.wallUs),
    silenceMs: since === 0 ? 0 : toMs(reader.wallUs - since),
    silentSince: since === 0 ? null : reader.toRunMs(since),
    answersWithErrors: link.actPingUs !== 0 && link.lastPongUs > link.actPingUs,
    roleReportedAt: reader.toRunMs(master.roleReportedUs),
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
    nextAttemptAt: nextUs === 0 ? null : reader.toRunMs(nextUs),
    voters: votersOf(state, master, peers, reader),
    votesNeeded: votesNeeded(peers.length + 1, master.quorum),
    peers: sortByName(peers.map((entry) => peerView(state, entry, reader))),
    replicas: sortByName(replicas.map((replica) => replicaView(state, replica, reader))),
    tilt: state.tilt,
  };
}

/** Returns the Sentinels that consider the master down, starting with `self` (S-ODOWN-1). */
export function agreeingSentinels(view: MasterView, self: string): string[] {
  return [self, ...view.peers.filter(({ saysDown }) => saysDown).map(({ name }) => name)];
}

/**
 * True if the Sentinel knows no peers and no replicas, so it has neither votes to collect nor a replica to
 * promote.
 */
export function knowsNoPeersOrReplicas({ peers, replicas }: MasterView): boolean {
  return peers.length === 0 && replicas.length === 0;
}

/** Returns the names of the peers that this Sentinel cannot reach. */
export function unreachablePeersOf({ peers }: MasterView): string[] {
  return peers.filter(({ reachable }) => !reachable).map(({ name }) => name);
}
