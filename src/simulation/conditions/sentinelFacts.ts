/** What one Sentinel can do for a master now, by its own records and the Sentinels that it reaches. */

import { NONE, O_DOWN, RECONF_SLAVES, S_DOWN, WAIT_START } from '../../../models/sentinel/flags.ts';
import { currentMasterAddress } from '../../../models/sentinel/masterAddress.ts';
import { infoPeriodMs } from '../../../models/sentinel/pacing.ts';
import { majority, votesNeeded } from '../../../models/sentinel/quorum.ts';
import { type Ineligibility, ineligibility } from '../../../models/sentinel/selection.ts';
import { nextAttemptUs } from '../../../models/sentinel/starting.ts';
import {
  type Address,
  type Instance,
  linkOf,
  masterByName,
  type SentinelState,
} from '../../../models/sentinel/state.ts';
import { nodeAt } from '../run/addressResolution.ts';
import type { Cluster } from '../run/cluster.ts';
import { processOf, runningSentinels } from '../run/nodeRoles.ts';
import { packetLossBetween } from './reachability.ts';

/** A Sentinel asks its peers once a second while it sees the master as down. */
const PEER_REPLY_US = 2_500_000;

export interface SentinelFacts {
  readonly name: string;
  readonly state: SentinelState;
  readonly record: Instance;
  /** What it tells clients, and the server that is meant. */
  readonly address: Address;
  readonly master: string | undefined;
  readonly votesNeeded: number;
  /** The number of Sentinels that it reaches, and the most votes that it can get. Both include itself. */
  readonly reached: number;
  readonly votes: number;
  readonly silentPeers: readonly Instance[];
  readonly seesMasterDown: boolean;
  readonly hasQuorum: boolean;
  readonly attempt: 'none' | 'election' | 'promotion' | 'reconfiguration';
  /** The time in the present step of its attempt. */
  readonly stepMs: number;
  readonly mustWait: boolean;
  /** The replicas that it knows. `obstacle` is undefined for one that it could promote. */
  readonly replicas: readonly {
    readonly address: Address;
    readonly obstacle: Ineligibility['test'] | undefined;
    readonly infoPeriodMs: number;
  }[];
}

export function nodeOfInstance(
  cluster: Cluster,
  sentinel: string,
  { ip, hostname, port }: Address,
): string | undefined {
  return nodeAt(cluster, { host: ip || hostname, port }, sentinel);
}

function attemptOf({ failoverState }: Instance): SentinelFacts['attempt'] {
  if (failoverState === NONE) return 'none';
  if (failoverState === WAIT_START) return 'election';
  return failoverState < RECONF_SLAVES ? 'promotion' : 'reconfiguration';
}

function isSilent(state: SentinelState, peer: Instance, record: Instance, wallUs: number): boolean {
  if ((peer.flags & S_DOWN) !== 0 || linkOf(state, peer).disconnected) return true;
  if ((record.flags & S_DOWN) === 0 || state.tilt) return false;
  return wallUs - Math.max(peer.lastMasterDownReplyUs, record.sDownSinceUs) > PEER_REPLY_US;
}

function obstacleOf(
  state: SentinelState,
  replica: Instance,
  wallUs: number,
): Ineligibility['test'] | undefined {
  const test = ineligibility(state, replica, wallUs)?.test;
  if (test !== 'old-info' || replica.infoRefreshUs === 0) return test;
  // A Sentinel asks for INFO again before it selects, which helps unless the replica has left the last one unanswered.
  const isUnanswered = wallUs - replica.infoRefreshUs > 2 * 1000 * state.periods.infoMs;
  return isUnanswered ? test : undefined;
}

/** Of the running Sentinels that monitor this name. */
export function sentinelFactsOf(cluster: Cluster, masterName: string): SentinelFacts[] {
  const { world } = cluster;
  const running = runningSentinels(cluster);
  return running.flatMap(({ name, state }) => {
    const record = masterByName(state, masterName);
    if (record === null) return [];
    const wallUs = world.nowUs + world.state.machines[processOf(cluster, name).machine]!.clockOffsetUs;
    const peers = record.sentinelIds.map((id) => state.instances[id]!);
    const silentPeers = peers.filter((peer) => isSilent(state, peer, record, wallUs));
    const reached = running.filter((each) => packetLossBetween(cluster, name, each.name) < 1).length;
    const address = currentMasterAddress(state, record);
    const attempt = attemptOf(record);
    // Until the leader has repointed the replicas, its flags are those of the old master.
    const flags = attempt === 'reconfiguration' ? 0 : record.flags;
    return {
      name,
      state,
      record,
      address,
      master: nodeOfInstance(cluster, name, address),
      votesNeeded: votesNeeded(peers.length + 1, record.quorum),
      reached,
      votes: Math.min(reached, peers.length + 1 - silentPeers.length),
      silentPeers,
      seesMasterDown: (flags & S_DOWN) !== 0,
      hasQuorum: (flags & O_DOWN) !== 0,
      attempt,
      stepMs: (wallUs - record.failoverStateChangeUs) / 1000,
      mustWait: wallUs < nextAttemptUs(record),
      replicas: record.replicaIds
        .map((id) => state.instances[id]!)
        .map((replica) => ({
          address: replica.address,
          obstacle: obstacleOf(state, replica, wallUs),
          infoPeriodMs: infoPeriodMs(state, replica),
        })),
    };
  });
}

export const hasEligibleReplica = ({ replicas, attempt }: SentinelFacts): boolean =>
  attempt === 'promotion' || replicas.some(({ obstacle }) => obstacle === undefined);

/** A leader needs a majority however low the quorum is, so a higher quorum matters only to one that can get a majority. */
export function doesQuorumDecide({ record, votes }: SentinelFacts): boolean {
  const least = majority(record.sentinelIds.length + 1);
  return record.quorum > least && votes >= least;
}
