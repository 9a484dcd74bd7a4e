import type { Deployment } from '../../domain/deployment/deployment.ts';
import type { World } from '../../engine/world.ts';
import { type Platform, SUPERVISOR, type Supervisor } from '../../simulation/run/platform.ts';
import { containerSupervisor } from '../runtime/containerSupervisor.ts';
import { addRuntime, containerPrograms } from '../runtime/containerSupport.ts';
import { addKubelet, kubeletOf } from './kubelet.ts';
import { podNetworkPlanOf } from './kubernetesPlan.ts';
import { applyPodAction, nodesOfPodAction } from './podActions.ts';

function podSupervisor(world: World, deployment: Deployment): Supervisor {
  const kubelet = kubeletOf(world)!;
  return {
    ...containerSupervisor(world, deployment),
    adopt: () => kubelet.adoptPods(),
    affectedNodes: (action, resolve) => nodesOfPodAction(kubelet, deployment, action, resolve),
    apply: (action, targets) => applyPodAction(kubelet, deployment, action, targets),
    pods: () => kubelet.podStatuses(),
  };
}

export const kubernetesPlatform: Platform = {
  planOf: (deployment, machines, seed) => ({
    programs: containerPrograms(deployment, machines),
    podNetwork: podNetworkPlanOf(deployment, machines, seed),
  }),
  attach(cluster, current) {
    const { world, scenario } = cluster;
    addRuntime(world, current);
    addKubelet(world, current, cluster);
    world.addController(SUPERVISOR, (own) => podSupervisor(own, scenario.deployment));
  },
};
