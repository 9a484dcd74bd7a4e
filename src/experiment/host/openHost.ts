/** The host and the containers of a deployment, simulated, at time zero. */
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

const KITS = { host: hostCommands, inside: insideCommands, probe: probeIn };

export function openHost(prepared: PreparedRun, seed: number): DockerHost {
  const { path, scenario, reading } = prepared;
  const folder = resolve(pathKind(path) === 'folder' ? path : dirname(path));
  const site = new DockerRuntime(consolePlay(prepared, seed), boxesOf(path, scenario.deployment));
  return new DockerHost(site, folder, KITS, () => prepare(path, reading).scenario.deployment);
}
