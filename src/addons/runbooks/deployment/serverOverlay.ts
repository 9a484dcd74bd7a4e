/**
 * Adds the servers that a document starts with `docker run` to the Compose project, as an extra Compose file
 * in memory. The nodes of a simulation are fixed at its start, so the document is then rehearsed again.
 */
import { join, resolve } from 'node:path';
import type { ComposeProject } from '../../../input/compose/composeProject.ts';
import type { DockerHost } from '../host/dockerHost.ts';
import type { ServerRun } from '../host/hostSetting.ts';
import { optionOf, valuesOf } from '../host/shell/hostCommand.ts';
import { type LoadedDeployment, loadForRehearsal } from './loadForRehearsal.ts';

const OVERLAY_NAME = 'docker-run.sentinelsim.yaml';

function serviceOf({ options, cwd }: ServerRun, name: string, project: ComposeProject) {
  const [image, ...command] = options.rest;
  const network = optionOf(options, 'network', 'net') ?? 'docker0';
  const key =
    [...project.networkNames].find(([, each]) => each === network)?.[0] ??
    network.replace(/^bridge$/, 'docker0');
  const address = optionOf(options, 'ip');
  const attachment = {
    aliases: valuesOf(options, 'network-alias'),
    ...(address === undefined ? {} : { ipv4_address: address }),
  };
  const volumes = valuesOf(options, 'v', 'volume').map((text) =>
    text.replace(/^\.[^:]*/, (path) => resolve(cwd, path)),
  );
  return {
    network: network === 'host' || project.networkNames.has(key) ? null : key,
    volumes: volumes.flatMap((text) => /^([\w-]+):/.exec(text)?.[1] ?? []),
    definition: {
      image,
      container_name: name,
      ...(command.length === 0 ? {} : { command }),
      entrypoint: optionOf(options, 'entrypoint'),
      hostname: optionOf(options, 'h', 'hostname'),
      restart: optionOf(options, 'restart'),
      environment: valuesOf(options, 'e', 'env'),
      ports: valuesOf(options, 'p', 'publish'),
      volumes,
      ...(network === 'host' ? { network_mode: 'host' } : { networks: { [key]: attachment } }),
    },
  };
}

/** Whether the server takes a name or port of the project, and so is an alternative to it. */
function collides({ options }: ServerRun, { runtime }: DockerHost): boolean {
  const name = optionOf(options, 'name');
  const ports = valuesOf(options, 'p', 'publish').map((mapping) => Number(mapping.split(':').at(-2)));
  return runtime.containers.some(
    ({ name: other, service }) =>
      other === name ||
      service.name === name ||
      service.ports.some(({ published }) => ports.includes(published!)),
  );
}

export interface WithServers {
  readonly loaded: LoadedDeployment;
  /** The key of each `docker run` → its service. */
  readonly runServices: ReadonlyMap<string, string>;
}

/** Null if the host met no such server, or the project does not load with them. */
export function withRunServers(loaded: LoadedDeployment, host: DockerHost): WithServers | null {
  const { project } = host.runtime;
  const nameOf = (run: ServerRun, index: number) =>
    optionOf(run.options, 'name') ?? `docker-run-${index + 1}`;
  const runs = host.serverRuns.filter(
    (run, index, all) =>
      !collides(run, host) &&
      all.findIndex((other, at) => other.key === run.key || nameOf(other, at) === nameOf(run, index)) ===
        index,
  );
  if (project === null || runs.length === 0) return null;
  const services = runs.map((run, index) => serviceOf(run, nameOf(run, index), project));
  const declared = (names: readonly string[]) => Object.fromEntries(names.map((name) => [name, { name }]));
  const overlay = {
    services: Object.fromEntries(services.map(({ definition }) => [definition.container_name, definition])),
    networks: declared(services.flatMap(({ network }) => network ?? [])),
    volumes: declared(services.flatMap(({ volumes }) => volumes)),
  };
  const file = resolve(join(project.folder, OVERLAY_NAME));
  const files = new Map([...loaded.fileOverrides, ...runs.flatMap((run) => [...run.files])]);
  files.set(file, JSON.stringify(overlay).split('$').join('$$'));
  const { path, reading = {}, scenario } = loaded.prepared!;
  const { prepared, leftOut } = loadForRehearsal(
    { path, options: { ...reading, file: [...(reading.file ?? []), file] } },
    files,
  );
  const count = ({ redis, sentinels }: typeof scenario.deployment) => redis.length + sentinels.length;
  if (
    prepared === null ||
    leftOut.length > 0 ||
    count(prepared.scenario.deployment) !== count(scenario.deployment) + runs.length
  )
    return null;
  return {
    loaded: { ...loaded, prepared, fileOverrides: files },
    runServices: new Map(runs.map((run, index) => [run.key, nameOf(run, index)])),
  };
}
