/** Finds the nodes whose containers run their commands during a simulation. */
import type { Deployment } from '../../domain/deployment/deployment.ts';

export function hasContainer({ containerSetup }: Deployment, node: string): boolean {
  return containerSetup?.containers.some(({ nodes }) => nodes.includes(node)) === true;
}

/**
 * True for a node in a Compose container with a start script. Timeline actions stop and start that container,
 * which has the node's name.
 */
export function isScriptedNode(deployment: Deployment, node: string): boolean {
  return deployment.kubernetes === undefined && hasContainer(deployment, node);
}
