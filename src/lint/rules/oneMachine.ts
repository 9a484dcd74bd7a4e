import { placementOf } from '../../domain/deployment/placement.ts';
import { findCrowdedHost } from '../../domain/deployment/platforms/pods.ts';
import { isForSwarm } from '../../input/compose/parser/swarm.ts';
import type { ServiceInstance } from '../../input/compose/serviceInstances.ts';
import { fileStart } from '../../util/parsing/problems.ts';
import type { LintContext } from '../lintContext.ts';
import { deploymentOf, nameOf, serversOf } from '../lintContext.ts';
import type { SimulatedHit, SimulatedRule } from '../rule.ts';

/** Returns the container that runs all servers and Sentinels. Null if there is no such container. */
function onlyContainer({ compose, draft }: LintContext): string | null {
  const containers = new Set([...(compose?.origins.values() ?? [])].map(({ instance }) => instance.name));
  return containers.size === 1 && draft.redis.length > 1 && draft.sentinels.length > 0
    ? [...containers][0]!
    : null;
}

function pinnedPods(context: LintContext): readonly SimulatedHit[] {
  const deployment = deploymentOf(context);
  return context.groups.flatMap((group): SimulatedHit | [] => {
    const crowded = [serversOf(group), group.monitors.map(({ sentinel }) => sentinel)]
      .map((nodes) => findCrowdedHost(deployment, nodes.map(nameOf)))
      .find((each) => each?.hasAll);
    if (crowded === undefined) return [];
    return {
      at: crowded.at,
      message: crowded.text,
      detail: 'No failover is possible while it is down.',
      severity: 'error',
      fault: null,
    };
  });
}

export const oneMachine: SimulatedRule = {
  id: 'one-machine',
  severity: 'note',
  when: 'All nodes run on one host, as in any plain Compose project, or pods are pinned to one Kubernetes node.',
  costs: 'A host failure stops every node.',
  fix: 'Spread the servers and Sentinels over three hosts.',
  source: 'Redis documentation, "Example Sentinel deployments"',
  find: (context) => {
    const {
      compose,
      boxes,
      draft,
      groups: [group],
    } = context;
    if (draft.kubernetes !== undefined) return pinnedPods(context);
    if (compose === null || boxes.size > 0 || draft.sites !== undefined) return [];
    // The rule does not apply with a compose file per machine, or with Docker Swarm, which may use several
    // machines.
    const isElsewhere = ({ machine, service }: ServiceInstance) =>
      machine !== undefined || isForSwarm(service.yaml);
    if ([...compose.origins.values()].some(({ instance }) => isElsewhere(instance))) return [];
    const at = (draft.redis[0] ?? draft.sentinels[0])?.node.at ?? fileStart(draft.file);
    const fault = { outage: 'reboot', group } as const;
    const container = onlyContainer(context);
    if (container === null) {
      const message =
        'Compose runs all nodes on one host, so no failover can survive a failure of that host.';
      const { length } = placementOf(deploymentOf(context)).hosts;
      const assumption = `The simulations assume ${length} hosts, unless x-sentinelsim.hosts says otherwise.`;
      return [{ at, fault, message, detail: length < 2 ? undefined : assumption }];
    }
    const message = `All servers and Sentinels run in one container, ${container}.`;
    const detail = `If it stops, no node is left to fail over to.`;
    return [{ at, fault, message, detail, severity: 'warning' }];
  },
};
