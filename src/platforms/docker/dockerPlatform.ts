import { type Platform, SUPERVISOR } from '../../simulation/run/platform.ts';
import { containerSupervisor } from '../runtime/containerSupervisor.ts';
import { addRuntime, containerPrograms } from '../runtime/containerSupport.ts';
import { addDocker } from './docker.ts';

export const dockerPlatform: Platform = {
  planOf: (deployment, machines) => ({ programs: containerPrograms(deployment, machines) }),
  attach({ world, scenario }, current) {
    addRuntime(world, current);
    addDocker(world, current(world));
    // A container that only a `SimulationMode` adds is not started or stopped with its node.
    world.addController(SUPERVISOR, (own) => containerSupervisor(own, scenario.deployment));
  },
};
