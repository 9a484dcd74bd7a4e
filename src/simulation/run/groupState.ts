/** The roles of one master's nodes, as the row `After` and the trials need them. */

import type { NextCrash } from '../../domain/runResult/nextCrash.ts';
import type { FinalView } from '../../domain/runResult/runDocument.ts';
import { canReach } from './clientReach.ts';
import type { Cluster } from './cluster.ts';
import { hasPartition } from './clusterHealth.ts';
import type { MasterGroup } from './masterGroups.ts';
import { finalViews } from './nodeViews.ts';
import { laggingReplicasOf } from './writeLoad.ts';

export type GroupState = Pick<
  NextCrash,
  'masterName' | 'masters' | 'replicasInSync' | 'down' | 'hasPartition'
>;

export function groupStateOf(cluster: Cluster, { name, servers, sentinels }: MasterGroup): GroupState {
  const views = finalViews(cluster).filter(({ node }) => servers.includes(node) || sentinels.includes(node));
  const masters = views.filter((view) => 'link' in view && view.role === 'master').map(({ node }) => node);
  const lagging = masters.flatMap((master) => laggingReplicasOf(cluster, master));
  const isInSync = (view: FinalView): boolean =>
    'link' in view &&
    view.link === 'up' &&
    !lagging.includes(view.node) &&
    masters.some((master) => master === view.master && canReach(cluster, view.node, master));
  return {
    masterName: name,
    masters,
    replicasInSync: views.filter(isInSync).map(({ node }) => node),
    down: views.filter((view) => 'down' in view).map(({ node }) => node),
    hasPartition: hasPartition(cluster),
  };
}
