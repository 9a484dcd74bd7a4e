/** Creates the simulated Docker host of a deployment, with its containers running, at time zero. */
import { dirname, resolve } from 'node:path';
import type { PreparedRun } from '../../../domain/scenario/preparedRun.ts';
import { prepare } from '../../../load/prepare.ts';
import { currentFileOverrides, pathKind, withFileOverrides } from '../../../util/parsing/readFiles.ts';
import { startConsoleSimulation } from '../console/consoleSimulation.ts';
import { hostCommands } from './commands/hostCommands.ts';
import { createContainers } from './containers/createContainers.ts';
import { DockerRuntime } from './containers/dockerRuntime.ts';
import { createHostFiles } from './containers/hostFiles.ts';
import { DockerHost } from './dockerHost.ts';
import type { HostSetting } from './hostSetting.ts';
import { HostShell } from './shell/hostShell.ts';

export function openHost(prepared: PreparedRun, seed: number, setting: HostSetting = {}): DockerHost {
  const { path, reading } = prepared;
  const folder = resolve(pathKind(path) === 'folder' ? path : dirname(path));
  const withOverrides = <Result>(read: () => Result) =>
    withFileOverrides(new Map([...(setting.fileOverrides ?? []), ...currentFileOverrides()]), read);
  const set = withOverrides(() => createContainers(prepared, new Set(setting.runServices?.values())));
  const { containers, containerSetup } = set;
  const notStarted = new Set(containers.flatMap(({ isCreated, nodes }) => (isCreated ? [] : nodes)));
  const simulation = startConsoleSimulation(prepared, seed, {
    notStarted,
    ...(containerSetup && { containerSetup }),
  });
  const files = createHostFiles(setting.root ?? folder);
  const reload = () => withOverrides(() => prepare(path, reading).scenario.deployment);
  return new DockerHost(
    new DockerRuntime(simulation, set, files),
    folder,
    files,
    (host) => new HostShell(host, hostCommands(host)),
    reload,
    setting,
  );
}
