/** Describes the outage that a finding warns about, so that `check` can simulate it and measure its cost. */

import { majority } from '../../models/sentinel/quorum.ts';
import type { LibraryPlan, Scenario } from '../domain/scenario/scenario.ts';
import { nameOf, type ReplicationGroup, serversOf } from './lintContext.ts';

export type OutageName =
  /** The master does not start. */
  | 'master-does-not-start'
  /** The machine that hosts all nodes reboots. */
  | 'reboot'
  /** Nodes crash and are restarted later. */
  | 'crash'
  /** Like `crash`, but reported only if no failover happens. */
  | 'no-failover'
  /** All servers crash, and the replicas return after the first failover attempt has failed. */
  | 'late-replicas'
  /** The old master returns after a failover, and the new master rejects it. */
  | 'old-master-rejected'
  /** The master crashes and restarts before the Sentinels notice. */
  | 'restart'
  /** The master restarts after the crash of another server that saves to the same folder. */
  | 'shared-folder'
  /** All containers are recreated. */
  | 'container-recreated'
  /** The containers are recreated, and the master no longer has its old IP address. */
  | 'moved'
  /** All containers restart, and get their addresses in any order. */
  | 'project-restart'
  /** Servers restart after a failover has rewritten their config files. */
  | 'restart-after-rewrite'
  /** The master's machine is isolated, together with an application on it. */
  | 'master-partitioned'
  /** The master pauses for slightly longer than down-after-milliseconds. */
  | 'stall'
  /** A single Sentinel cannot reach a healthy master. */
  | 'one-sentinel-partitioned'
  /** The master crashes, and every DNS lookup of its hostname is slow to fail. */
  | 'slow-dns'
  /** A client sends FLUSHALL to the master. */
  | 'emptied'
  /** A client sends SENTINEL REMOVE to the Sentinels, and then the master crashes. */
  | 'sentinel-remove'
  /** A replica is promoted and restarts soon afterwards. */
  | 'new-master-restarts'
  /** Like `new-master-restarts`, but measures lost writes instead of downtime. */
  | 'new-master-forgets'
  /** A replica is promoted and then isolated, together with an application on its machine. */
  | 'new-master-partitioned'
  /** The master crashes, and the promoted replica crashes too before the old master returns. */
  | 'new-master-crashes'
  /** A replica is promoted, and then Sentinels restart. */
  | 'sentinels-restart'
  /** The master crashes, and an application keeps connecting only to that server. */
  | 'pinned'
  /** The master crashes together with the only Sentinel that an application knows. */
  | 'no-answer'
  /** The master drops all packets, and an application has a long command timeout. */
  | 'long-client-timeout'
  /** The master's machine goes down, and an application uses its client library's default options. */
  | 'default-client'
  /** The master's container crashes, and the kubelet restarts it. */
  | 'container-crash'
  /** The master's pod is deleted. */
  | 'pod-deletion'
  /** The master's pod is killed, and its replacement starts as early as is assumed possible. */
  | 'quick-replacement'
  /** The master's pod is killed, and replaced after the failover. */
  | 'late-replacement'
  /** A replica's pod is replaced while it can reach no other pod. */
  | 'partitioned-start'
  /** The master's pod is deleted, and its hook causes a failover that loses writes. */
  | 'hand-over-loses-writes'
  /** The master's pod is deleted, and its hook causes no failover. */
  | 'hand-over-fails'
  /** A rolling update causes write downtime that a longer wait between the pods avoids. */
  | 'fast-rollout'
  /** The master hangs, and its liveness probe fails. */
  | 'probed-hang'
  /** An application writes to a replica. */
  | 'writes-to-replica';

export interface FindingFault {
  readonly outage: OutageName;
  /** The affected master and its replicas. Undefined if unknown. */
  readonly group: ReplicationGroup | undefined;
  /** The nodes that fail. Defaults to the master. */
  readonly nodes?: readonly string[];
  /** Servers that show the problem once they are the master. Any one of them will do. */
  readonly nextMasterCandidates?: readonly string[];
  /** Nodes that run but that no other node can work with. They are simulated as absent. */
  readonly unusableNodes?: readonly string[];
  /** Set if nothing in the files suggests a problem. */
  readonly isSpotCheck?: true;
  readonly application?: string;
  /** The application's command timeout. */
  readonly timeoutMs?: number;
  /** The application's client library. */
  readonly library?: LibraryPlan;
}

/** The cost of an outage as measured in a run: a description, and the downtime or the lost writes. */
export interface OutageCost {
  readonly text: string;
  readonly withoutWritesMs?: number;
  readonly lostWrites?: number;
}

export interface SimulatedCost extends OutageCost {
  readonly seed: number;
  /** The simulated scenario. */
  readonly scenario: Scenario;
}

/**
 * Returns a fault that tests whether one of the named replicas can be promoted: the master and all other
 * servers crash.
 */
export function faultRelyingOnReplicas(group: ReplicationGroup, names: readonly string[]): FindingFault {
  const nodes = serversOf(group)
    .map(nameOf)
    .filter((name) => name === nameOf(group.master) || !names.includes(name));
  return { outage: 'no-failover', group, nodes };
}

/**
 * Returns a fault that tests whether the named Sentinels contribute to a failover: the master crashes
 * together with as many other Sentinels as a majority can spare.
 */
export function faultRelyingOnSentinels(
  group: ReplicationGroup | undefined,
  names: readonly string[],
): FindingFault {
  if (group === undefined) return { outage: 'no-failover', group };
  const sentinels = group.monitors.map(({ sentinel }) => nameOf(sentinel));
  const others = sentinels.filter((name) => !names.includes(name));
  const total = new Set([...sentinels, ...names]).size;
  const lost = others.slice(0, total - majority(total));
  return { outage: 'no-failover', group, nodes: [...lost, nameOf(group.master)] };
}
