/** Creates the simulated Docker host of a deployment, with its containers running, at time zero. */
import { dirname, resolve } from 'node:path';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import { prepare } from '../../input/load/prepare.ts';
import { createConsoleSimulation } from '../../simulation/console/consolePlay.ts';
import { pathKind } from '../../util/parsing/source.ts';
import { hostCommands } from './commands/host.ts';
import { containerCommands } from './commands/inside.ts';
import { createHealthProbe } from './commands/probing.ts';
import { createContainers } from './containers/boxes.ts';
import { DockerRuntime } from './containers/site.ts';
import { DockerHost } from './dockerHost.ts';

const COMMAND_FACTORIES = { host: hostCommands, inside: containerCommands, probe: createHealthProbe };

export function openHost(prepared: PreparedRun, seed: number): DockerHost {
  const { path, scenario, reading } = prepared;
  const folder = resolve(pathKind(path) === 'folder' ? path : dirname(path));
  const runtime = new DockerRuntime(createConsoleSimulation(prepared, seed), createContainers(path, scenario.deployment));
  return new DockerHost(runtime, folder, COMMAND_FACTORIES, () => prepare(path, reading).scenario.deployment);
}
