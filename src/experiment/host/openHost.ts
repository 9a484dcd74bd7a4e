/** Creates the simulated Docker host of a deployment, with its containers running, at time zero. */
import { dirname, resolve } from 'node:path';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import { prepare } from '../../input/load/prepare.ts';
import { createConsoleSimulation } from '../../simulation/console/consoleSimulation.ts';
import { currentFileOverrides, pathKind, withFileOverrides } from '../../util/parsing/readFiles.ts';
import { containerCommands } from './commands/containerCommands.ts';
import { createHealthProbe } from './commands/healthProbe.ts';
import { hostCommands } from './commands/hostCommands.ts';
import { shellHooksOf } from './commands/hostHooks.ts';
import { createContainers } from './containers/createContainers.ts';
import { DockerRuntime } from './containers/dockerRuntime.ts';
import { DockerHost } from './dockerHost.ts';
import type { HostSetting } from './hostSetting.ts';

const COMMAND_FACTORIES = {
  host: hostCommands,
  inside: containerCommands,
  probe: createHealthProbe,
  hooks: shellHooksOf,
};

export function openHost(prepared: PreparedRun, seed: number, setting: HostSetting = {}): DockerHost {
  const { path, reading } = prepared;
  const folder = resolve(pathKind(path) === 'folder' ? path : dirname(path));
  const withOverrides = <Result>(read: () => Result) =>
    withFileOverrides(new Map([...(setting.fileOverrides ?? []), ...currentFileOverrides()]), read);
  const set = withOverrides(() => createContainers(prepared, new Set(setting.runServices?.values())));
  const notStarted = new Set(
    set.containers.filter(({ isRemoved }) => isRemoved).flatMap(({ nodes }) => nodes),
  );
  const runtime = new DockerRuntime(createConsoleSimulation(prepared, seed, notStarted), set);
  const reload = () => withOverrides(() => prepare(path, reading).scenario.deployment);
  return new DockerHost(runtime, folder, COMMAND_FACTORIES, reload, setting);
}
