/** Adds the container runtime to a world. */
import type { Deployment } from '../../domain/deployment/deployment.ts';
import type { World } from '../../engine/world.ts';
import { NO_PORT, type Program, type WorldPlan } from '../../engine/worldPlan.ts';
import type { CurrentDeployment } from '../../simulation/run/currentDeployment.ts';
import { agentBehaviour } from './agent.ts';
import { agentNameOf, RUNTIME } from './containerRuntime.ts';
import { Runtime } from './runtime.ts';

const NO_TIME = { min: 0, max: 0 };

/** Returns a helper program for each container on one of these machines. */
export function containerPrograms(
  { containerSetup }: Deployment,
  machines: WorldPlan['machines'],
): Program[] {
  return containerSetup!.containers.flatMap((container): Program[] => {
    const machine = machines.findIndex(({ name }) => name === container.machine);
    if (machine < 0) return [];
    const name = agentNameOf(container.name);
    return [
      {
        name,
        machine,
        port: NO_PORT,
        behaviour: agentBehaviour,
        spec: null,
        bootUs: NO_TIME,
        killTeardownUs: NO_TIME,
        isContainer: true,
      },
    ];
  });
}

export function addRuntime(world: World, current: CurrentDeployment): void {
  world.addController(RUNTIME, (each) => new Runtime(each, current));
}
