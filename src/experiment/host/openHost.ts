/** Creates the simulated Docker host of a deployment, with its containers running, at time zero. */
import { dirname, resolve } from 'node:path';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import { prepare } from '../../input/load/prepare.ts';
import { createConsoleSimulation } from '../../simulation/console/consoleSimulation.ts';
import { pathKind } from '../../util/parsing/readFiles.ts';
import { containerCommands } from './commands/containerCommands.ts';
import { createHealthProbe } from './commands/healthProbe.ts';
import { hostCommands } from './commands/hostCommands.ts';
import { createContainers } from './containers/createContainers.ts';
import { DockerRuntime } from './containers/dockerRuntime.ts';
import { DockerHost } from './dockerHost.ts';

const COMMAND_FACTORIES = { host: hostCommands, inside: containerCommands, probe: createHealthProbe };

export function openHost(prepared: PreparedRun, seed: number): DockerHost {
  const { path, scenario, reading } = prepared;
  const folder = resolve(pathKind(path) === 'folder' ? path : dirname(path));
  const runtime = new DockerRuntime(
    createConsoleSimulation(prepared, seed),
    createContainers(path, scenario.deployment),
  );
  return new DockerHost(runtime, folder, COMMAND_FACTORIES, () => prepare(path, reading).scenario.deployment);
}
