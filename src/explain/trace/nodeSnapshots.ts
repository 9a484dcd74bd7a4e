/**
 * Snapshots of servers, Sentinels and clients: the state at one instant that the browser UI (`sentinelsim
 * lab`) needs to draw a node, as plain data.
 */

import type { WriteRecord } from '../../../models/client/state.ts';
import { receivedKindOf } from '../../../models/client/tasks.ts';
import { isOpen } from '../../../models/network/conditions.ts';
import {
  type RedisState,
  redisView,
  type WriteRefusal,
  whyWritesRefused,
} from '../../../models/redis/index.ts';
import type { SentinelState } from '../../../models/sentinel/index.ts';
import { currentMasterAddress } from '../../../models/sentinel/masterAddress.ts';
import { countInProgress } from '../../../models/sentinel/reconfiguration.ts';
import type { Process, ProcessStatus } from '../../engine/worldState.ts';
import { type createEndpointResolver, presentNodeAt } from '../../simulation/run/addressResolution.ts';
import type { Cluster } from '../../simulation/run/cluster.ts';
import { processOf } from '../../simulation/run/nodeRoles.ts';
import { agreeingSentinels, type MasterView, masterView } from '../masterView.ts';
import { createStateReader } from '../observeRun.ts';

interface MinReplicas {
  readonly good: number;
  readonly connected: number;
  readonly required: number;
  /** The lag of the last replica that the master needs. 0 if it is ordinary, or writes are refused already. */
  readonly lagSec: number;
  readonly maxLagSec: number;
}

export interface ServerSnapshot {
  /** Set on a running master with `min-replicas-to-write`. */
  readonly minReplicas?: MinReplicas | undefined;
  readonly status: ProcessStatus;
  readonly role: 'master' | 'replica';
  /** The node that this server replicates from. Null if there is none. */
  readonly master: string | null;
  readonly link: 'up' | 'down' | null;
  /** Whether it is receiving or loading the snapshot of a full resync. */
  readonly isResyncing?: boolean;
  /** Whether its master is running and has a network path to this server. */
  readonly isMasterReachable: boolean;
  /** Why the server refuses writes. Null if it accepts them. */
  readonly refuses: WriteRefusal['kind'] | null;
  /**
   * Id of the isolated group that the node is in; nodes with the same id still reach each other. 0 if not
   * isolated.
   */
  readonly isolation: number;
}

/** A Sentinel's view of one master. */
export interface SentinelSnapshot {
  readonly status: ProcessStatus;
  readonly isolation: number;
  /** The node that the Sentinel monitors as master. */
  readonly host: string;
  /** The one that it tells clients. A leader names the promoted replica before it monitors it (S-SWITCH-1). */
  readonly reportedHost: string;
  readonly sdown: boolean;
  readonly odown: boolean;
  /** Number of Sentinels that consider the master down, including this one. */
  readonly agree: number;
  readonly quorum: number;
  readonly known: number;
  readonly downAfterMs: number;
  readonly failoverTimeoutMs: number;
  readonly electionTimeoutMs: number;
  readonly state: MasterView['failoverState'];
  readonly vote: MasterView['vote'];
  readonly votes: number;
  readonly votesNeeded: number;
  /** Earliest time at which the Sentinel may start a failover. Null if there is no such delay. */
  readonly nextAttemptAt: number | null;
  readonly tilt: boolean;
  /** Whether the master answers PING with errors, which do not count as valid replies (S-PING-4). */
  readonly answersWithErrors: boolean;
  /** The nodes that it has discovered, and the config epoch of the master's address. */
  readonly discovered?: {
    readonly replicas: readonly string[];
    readonly peers: readonly string[];
    readonly configEpoch: number;
  };
  /** Set while the leader points the other replicas at the new master. */
  readonly switching?: { readonly count: number; readonly parallelSyncs: number } | undefined;
  /** Set while the leader selects a replica, and until it sends the promotion. */
  readonly candidates?: MasterView['replicas'] | undefined;
}

export interface ClientSnapshot {
  readonly isolation: number;
  /** The server that the client is connected to. */
  readonly server: string | null;
  /** Interval between writes. Null if the client does not write. */
  readonly everyMs: number | null;
  /** Error kind of the client's last attempt. Null if that attempt succeeded. */
  readonly failure: string | null;
}

const isolationOf = ({ world }: Cluster, { machine }: Process) => world.state.network.isolation[machine] ?? 0;

function isReachedBy(cluster: Cluster, master: string | null, { machine }: Process): boolean {
  if (master === null || !cluster.processByName.has(master)) return false;
  const { status, machine: from } = processOf(cluster, master);
  return status === 'running' && isOpen(cluster.world.state.network, from, machine);
}

/** Replicas acknowledge once a second, and lag is counted in whole seconds. */
const ORDINARY_LAG_SEC = 2;

function minReplicasOf(
  { config, replicas, goodReplicas: good }: RedisState,
  wallUs: number,
): MinReplicas | undefined {
  const { minReplicasToWrite: required, minReplicasMaxLagSec: maxLagSec } = config;
  if (required === 0 || maxLagSec === 0) return undefined;
  const lags = replicas
    .filter(({ phase }) => phase === 'online')
    .map(({ ackSec }) => Math.floor(wallUs / 1e6) - ackSec);
  const lag = lags.sort((a, b) => a - b)[required - 1] ?? 0;
  const lagSec = good >= required && lag > Math.min(ORDINARY_LAG_SEC, maxLagSec) ? lag : 0;
  return { good, connected: replicas.length, required, lagSec, maxLagSec };
}

export function serverSnapshot(cluster: Cluster, name: string, process: Process): ServerSnapshot {
  const isolation = isolationOf(cluster, process);
  const { status } = process;
  if (status === 'down' || process.state === null)
    return {
      status,
      isolation,
      role: 'replica',
      master: null,
      link: null,
      isMasterReachable: false,
      refuses: null,
    };
  const state = process.state as RedisState;
  const { role, masterHost, masterPort, link } = redisView(state);
  const master =
    masterHost === null
      ? null
      : (presentNodeAt(cluster, { host: masterHost, port: masterPort! }, name) ?? masterHost);
  return {
    status,
    isolation,
    role,
    master,
    link,
    isResyncing: state.link.phase === 'transfer',
    isMasterReachable: isReachedBy(cluster, master, process),
    refuses: whyWritesRefused(state)?.kind ?? null,
    minReplicas:
      role === 'master' && status === 'running'
        ? minReplicasOf(state, createStateReader(cluster, name, cluster.world.nowUs, 0).wallUs)
        : undefined,
  };
}

const SELECTION_STATES: readonly SentinelSnapshot['state'][] = ['select_slave', 'send_slaveof_noone'];

/**
 * Returns, by master name, the Sentinel's snapshot and the time since which that master has given no valid
 * reply.
 */
export function sentinelSnapshots(
  cluster: Cluster,
  name: string,
  process: Process,
  zeroUs: number,
): Map<string, { readonly snapshot: SentinelSnapshot; readonly silentSince: number | null }> {
  const { status } = process;
  const isolation = isolationOf(cluster, process);
  if (status === 'down' || process.state === null) return new Map();
  const state = process.state as SentinelState;
  const reader = createStateReader(cluster, name, cluster.world.nowUs, zeroUs);
  return new Map(
    state.masterIds.map((id) => {
      const master = state.instances[id]!;
      const view = masterView(state, master, reader);
      const { host, quorum, downAfterMs, vote, votesNeeded, nextAttemptAt, tilt, silentSince } = view;
      const snapshot: SentinelSnapshot = {
        status,
        isolation,
        host,
        reportedHost: reader.nameOf(currentMasterAddress(state, master)),
        sdown: view.subjectivelyDown,
        odown: view.objectivelyDown,
        agree: view.subjectivelyDown ? agreeingSentinels(view, name).length : 0,
        quorum,
        known: view.peers.length + 1,
        downAfterMs,
        failoverTimeoutMs: view.failoverTimeoutMs,
        electionTimeoutMs: view.electionTimeoutMs,
        state: view.failoverState,
        vote,
        votes: view.voters.length,
        votesNeeded,
        nextAttemptAt,
        tilt,
        answersWithErrors: view.answersWithErrors,
        discovered: {
          replicas: view.replicas.map((each) => each.name),
          peers: view.peers.map((each) => each.name),
          configEpoch: master.configEpoch,
        },
        switching:
          view.failoverState === 'reconf_slaves'
            ? { count: countInProgress(state, master), parallelSyncs: master.parallelSyncs }
            : undefined,
        candidates: SELECTION_STATES.includes(view.failoverState) ? view.replicas : undefined,
      };
      return [view.master, { snapshot, silentSince }];
    }),
  );
}

function lastFailure({ refused, ackedAtUs }: WriteRecord): string | null {
  let last = { kind: null as string | null, lastUs: ackedAtUs.at(-1) ?? 0 };
  for (const each of refused) if (each.lastUs > last.lastUs) last = each;
  return last.kind;
}

export function clientSnapshot(
  cluster: Cluster,
  name: string,
  process: Process,
  serverOf: ReturnType<typeof createEndpointResolver>,
): ClientSnapshot {
  const isolation = isolationOf(cluster, process);
  const record = process.state as WriteRecord | null;
  if (record === null) return { isolation, server: null, everyMs: null, failure: null };
  const { connectedTo, writeUs, task } = record;
  return {
    isolation,
    server: connectedTo === '' ? null : (serverOf(connectedTo, name) ?? null),
    everyMs: writeUs === null || receivedKindOf(task) !== null ? null : writeUs / 1000,
    failure: lastFailure(record),
  };
}
