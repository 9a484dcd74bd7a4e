/** Adds nodes to a running cluster, and removes them. */

import type { Action } from '../../domain/scenario/scenario.ts';
import type { NodeNames } from './actionEffects.ts';
import type { Cluster } from './cluster.ts';
import { emptyNode } from './nodeFiles.ts';
import { isPresent } from './nodeRoles.ts';

export function setAbsent({ world }: Cluster, nodes: NodeNames, isAbsent: boolean): void {
  for (const process of world.state.processes) if (nodes.includes(process.name)) process.isAbsent = isAbsent;
}

/** Call it before the platform acts. Returns the nodes that the action applies to, since only `add-node` starts an absent one. */
export function updateMembers(cluster: Cluster, nodes: NodeNames, { do: name }: Action): NodeNames {
  if (name === 'start') return nodes.filter((node) => isPresent(cluster, node));
  if (name === 'remove-node') setAbsent(cluster, nodes, true);
  if (name !== 'add-node') return nodes;
  const added = nodes.filter((node) => !isPresent(cluster, node));
  setAbsent(cluster, added, false);
  for (const node of added) emptyNode(cluster, node);
  return added;
}
