/** Chooses the procedure of an operation. */

import { nodesThat } from '../../domain/scenario/nextVersion.ts';
import { type OperationName, platformOf } from '../../domain/scenario/operations.ts';
import type { NodeNames } from './actionEffects.ts';
import { deploy } from './deploySteps.ts';
import { isPresent } from './nodeRoles.ts';
import { type OperationHost, RESTARTS } from './operationSteps.ts';

export function beginOperation(name: OperationName, targets: NodeNames, host: OperationHost): void {
  const { cluster } = host;
  const { deployment, next } = cluster.scenario;
  const added = (name === 'deploy' ? nodesThat('isAdded', next) : []).filter(
    (node) => !host.hasOrder || targets.includes(node),
  );
  const present = targets.filter((node) => cluster.processByName.has(node) && isPresent(cluster, node));
  const nodes = [...new Set([...present, ...added])];
  const procedure = name === 'deploy' ? deploy : RESTARTS[platformOf(deployment)][name];
  if (nodes.length === 0) host.finish();
  else host.after(0, () => procedure(host, nodes, host.finish));
}
