/** The faults that take a master down for good. `src/experiment/followUps` has the other faults of trials. */

import type { Deployment } from '../../domain/deployment/deployment.ts';
import { placementOf } from '../../domain/deployment/placement.ts';
import { platformOf } from '../../domain/scenario/operations.ts';
import type { Action, ClientPlan } from '../../domain/scenario/scenario.ts';
import type { Cluster } from './cluster.ts';
import type { MasterGroup } from './masterGroups.ts';
import { isPresent } from './nodeRoles.ts';

/** What a fault is aimed at, when it begins. */
export interface TrialTarget {
  readonly cluster: Cluster;
  readonly group: MasterGroup;
  readonly master: string;
  readonly clients: readonly ClientPlan[];
  /** Longer than the trial. */
  readonly foreverUs: number;
}

export interface TrialFault {
  /** Set if the master does not return, so that another must take over. */
  readonly removesMaster?: true;
  /** Set if each running server must be in sync afterwards, and not only those that were before. */
  readonly needsAllServers?: true;
  /** Set if it is so short that a failover is a harm. */
  readonly needsNoFailover?: true;
  /** `option` is the same as a value of `--fault`, without its start. Undefined if there is nothing to aim at. */
  aimAt(target: TrialTarget): { readonly verb: Action; readonly option: string } | undefined;
}

/** It has a duration, in which no platform restarts the master. */
export const MASTER_CRASH: TrialFault = {
  removesMaster: true,
  aimAt: ({ master, foreverUs }) => ({
    verb: { do: 'kill', target: [master], forUs: foreverUs },
    option: `crash ${master}`,
  }),
};

/** The nodes that share the master's host, itself included. */
export function nodesOnHostOf(
  { cluster, master }: TrialTarget,
  deployment = cluster.scenario.deployment,
): string[] {
  const host = placementOf(deployment).hosts.find(({ nodes }) => nodes.includes(master));
  return (host?.nodes ?? [master]).filter((node) => isPresent(cluster, node));
}

/** What a `power-off` of the master's host names. That of a pod takes its Kubernetes node. */
export function hostTargetOf(fault: TrialTarget, deployment = fault.cluster.scenario.deployment): string[] {
  return platformOf(deployment) === 'pods' ? [fault.master] : nodesOnHostOf(fault, deployment);
}

/** The master's whole host, as this version places it. Default: that of the cluster. */
export const hostLossIn = (version?: Deployment): TrialFault => ({
  removesMaster: true,
  aimAt: (fault) => ({
    verb: { do: 'power-off', target: hostTargetOf(fault, version), forUs: fault.foreverUs },
    option: `down ${fault.master}`,
  }),
});
