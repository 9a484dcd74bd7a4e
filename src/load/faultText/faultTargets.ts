/** The nodes that the target of a fault stands for, as far as they are known before the run. */

import type { Deployment } from '../../domain/deployment/deployment.ts';
import { hostNamed, placementOf } from '../../domain/deployment/placement.ts';
import { OTHER_NODES } from '../../domain/scenario/targets.ts';
import { firstMaster, masterGroupsOf } from '../../simulation/run/masterGroups.ts';

export const isMovingRole = (name: string): boolean => name.startsWith('@') && name !== '@sentinels';

/** The nodes that have a role at time zero. A role that may have moved stays, and the run resolves it. */
export function initialNodesOf(
  name: string,
  deployment: Deployment,
  mayRolesHaveMoved: boolean,
): readonly string[] {
  if (mayRolesHaveMoved || (name !== '@master' && name !== '@replicas')) return [name];
  return name === '@master'
    ? [firstMaster(deployment)]
    : masterGroupsOf(deployment).flatMap(({ master, servers }) =>
        servers.filter((server) => server !== master),
      );
}

/** The second side of a fault between two sides, if the option names only the first. */
export function otherNodesOf(
  side: readonly string[],
  deployment: Deployment,
  mayRolesHaveMoved: boolean,
): string[] {
  const { hosts, sites } = placementOf(deployment);
  const named = side.flatMap((name) =>
    name === '@sentinels'
      ? deployment.sentinels.map((each) => each.name)
      : ((sites.find((each) => each.name === name) ?? hostNamed(deployment, name))?.nodes ??
        initialNodesOf(name, deployment, mayRolesHaveMoved)),
  );
  if (named.some(isMovingRole)) return [OTHER_NODES];
  return hosts.flatMap(({ nodes }) => nodes).filter((node) => !named.includes(node));
}
