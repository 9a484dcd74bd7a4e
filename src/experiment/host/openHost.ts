/** Creates the simulated Docker host of a deployment, with its containers running, at time zero. */
import { dirname, resolve } from 'node:path';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import { prepare } from '../../input/load/prepare.ts';
import { consolePlay } from '../../simulation/console/consolePlay.ts';
import { pathKind } from '../../util/parsing/source.ts';
import { hostCommands } from './commands/host.ts';
import { insideCommands } from './commands/inside.ts';
import { probeIn } from './commands/probing.ts';
import { boxesOf } from './containers/boxes.ts';
import { DockerRuntime } from './containers/site.ts';
import { DockerHost } from './dockerHost.ts';

const COMMAND_FACTORIES = { host: hostCommands, inside: insideCommands, probe: probeIn };

export function openHost(prepared: PreparedRun, seed: number): DockerHost {
  const { path, scenario, reading } = prepared;
  const folder = resolve(pathKind(path) === 'folder' ? path : dirname(path));
  const runtime = new DockerRuntime(consolePlay(prepared, seed), boxesOf(path, scenario.deployment));
  return new DockerHost(runtime, folder, COMMAND_FACTORIES, () => prepare(path, reading).scenario.deployment);
}
