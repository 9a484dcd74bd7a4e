/** Simulates the `docker` command on the deployment's containers, with Docker's own messages. */

import { isIP } from 'node:net';
import { posix } from 'node:path';
import {
  type ContainerFiles,
  copyPath,
  entryOf,
  FileError,
} from '../../../../platforms/containers/containerFiles.ts';
import type { RunningContainer } from '../containers/runningContainer.ts';
import type { DockerHost } from '../dockerHost.ts';
import {
  type CommandCall,
  type CommandResult,
  combineResults,
  errorResult,
  hasOption,
  optionOf,
  type ParsedOptions,
  parseOptions,
  successResult,
  valuesOf,
} from '../shell/hostCommand.ts';
import { renderTemplateRows } from './dockerFormat.ts';
import { type DockerSubcommand, findContainer, inspect, logs, ps } from './dockerQueries.ts';
import { EXEC_VALUE_OPTIONS, run } from './dockerRun.ts';
import { changesOf, dockerExec } from './exec.ts';
import { missingContainer, missingNetwork } from './missingObjects.ts';
import { shownCall, shownSubcommand } from './shownCall.ts';
import { volume } from './volumes.ts';

/** Applies an action to the named containers. Prints each name, or an error if there is no such container. */
async function each(
  names: readonly string[],
  host: DockerHost,
  action: (containers: readonly RunningContainer[]) => void,
): Promise<CommandResult> {
  if (names.length === 0) return errorResult('"docker" requires at least 1 argument.');
  const containers = names.map((name) => findContainer(host, name));
  const found = containers.filter((container) => container !== undefined);
  host.noteAbsent(found);
  action(found);
  return combineResults(
    names.map((name, index) =>
      containers[index] === undefined ? missingContainer(host, name) : successResult(`${name}\n`),
    ),
  );
}

const EXEC_OPTION = /^(?:[deituw]|detach|detach-keys|env|interactive|privileged|tty|user|workdir)$/;

const exec: DockerSubcommand = async (call, host) => {
  const { args, stdin, isStdinTty } = call;
  const options = parseOptions(args, EXEC_VALUE_OPTIONS);
  const [name, ...command] = options.rest;
  if (name === undefined || command.length === 0)
    return errorResult('"docker exec" requires at least 2 arguments.');
  if (hasOption(options, 'T')) return errorResult("unknown shorthand flag: 'T' in -T", 125);
  const other = options.all.find(([option]) => !EXEC_OPTION.test(option))?.[0];
  if (other !== undefined)
    return host.notSimulated(shownCall(['docker', 'exec', `--${other}`]).join(' '), 'state');
  const tty = hasOption(options, 't', 'tty');
  const isInteractive = hasOption(options, 'i', 'interactive');
  if (tty && isInteractive && !isStdinTty) return errorResult('the input device is not a TTY');
  const container = findContainer(host, name);
  if (container === undefined) return missingContainer(host, name);
  const input = isInteractive ? stdin : '';
  return dockerExec(host, container, {
    call,
    words: command,
    input,
    tty,
    isDetached: hasOption(options, 'd', 'detach'),
    changes: changesOf(options, call),
  });
};

const network: DockerSubcommand = ({ args: [sub = 'ls', ...args] }, host) => {
  const options = parseOptions(
    args,
    sub === 'disconnect' ? '' : 'ip alias driver d subnet gateway f format filter',
    true,
  );
  const [name = '', containerName = ''] = options.rest;
  if (sub === 'create') {
    host.createdNetworks.add(name);
    return successResult(`${name}\n`);
  }
  if (sub === 'ls') {
    const pattern = /^name=(.*)/.exec(optionOf(options, 'f', 'filter') ?? '')?.[1] ?? '';
    const names = ['bridge', 'host', ...host.networkNames()].filter((each) => each.includes(pattern));
    const rows = names.map((each) => ({ ID: each, Name: each, Driver: 'bridge' }));
    const format = hasOption(options, 'q') ? '{{.ID}}' : optionOf(options, 'format');
    return successResult(renderTemplateRows(format ?? 'table {{.ID}}\t{{.Name}}\t{{.Driver}}', rows));
  }
  if (sub !== 'connect' && sub !== 'disconnect')
    return host.notSimulated(shownSubcommand('docker', 'network', sub));
  if (!host.networkNames().includes(name)) return missingNetwork(host, name);
  const container = findContainer(host, containerName);
  if (container === undefined) return missingContainer(host, containerName);
  const { runtime } = host;
  const { nodes: target, place } = container;
  const shared = [...place.addresses.keys()]
    .filter((key) =>
      runtime.containers.some(
        (other) => other !== container && other.nodes.length > 0 && other.place.addresses.has(key),
      ),
    )
    .map((key) => runtime.project!.networkNames.get(key));
  if (target.length === 0 || (shared.length > 0 && !shared.includes(name))) return successResult();
  if (shared.length > 1)
    host.notFollowed(`the networks of ${container.name} are simulated as one`, 'partial');
  const isDetached = runtime.attachmentOf(container) === null;
  if (sub === 'disconnect') {
    if (isDetached)
      return errorResult(
        `Error response from daemon: container ${container.id} is not connected to network ${name}`,
      );
    runtime.do({ do: 'isolate', target, forUs: null, detach: true });
  } else if (isDetached) {
    const address = optionOf(options, 'ip');
    if (address !== undefined && isIP(address) !== 4)
      return errorResult(`Error response from daemon: invalid IPv4 address: ${address}`);
    // The service's name, its aliases and a fixed address belonged to the former attachment.
    const names = [container.name, place.hostname, ...valuesOf(options, 'alias')];
    runtime.do({ do: 'rejoin', target, names, ...(address !== undefined && { address }) });
  } else if (container.state.isRunning)
    return errorResult(
      `Error response from daemon: endpoint with name ${container.name} already exists in network ${name}`,
    );
  return successResult();
};

/** The value of `-t`. Null if the service's own grace period applies. */
export function graceMsOf(options: ParsedOptions): number | null {
  const graceS = optionOf(options, 't', 'time', 'timeout');
  return graceS === undefined ? null : 1000 * Number(graceS);
}

const stop: DockerSubcommand = ({ args }, host) => {
  const options = parseOptions(args, 't time timeout s signal', true);
  return each(options.rest, host, (containers) => host.runtime.stop(containers, graceMsOf(options)));
};

/** Sends a signal to the main processes of containers, as `docker kill` and `docker compose kill` do. */
export function sendSignal(
  containers: readonly RunningContainer[],
  options: ParsedOptions,
  host: DockerHost,
): void {
  const { runtime } = host;
  const signal = (optionOf(options, 's', 'signal') ?? 'KILL').toUpperCase().replace(/^SIG/, '');
  if (/^(?:TERM|INT|15|2)$/.test(signal)) runtime.stop(containers, 60_000);
  else if (/^(?:STOP|19)$/.test(signal)) for (const container of containers) runtime.pause(container);
  else if (/^(?:CONT|18)$/.test(signal)) for (const container of containers) runtime.unpause(container);
  else if (/^(?:KILL|9)$/.test(signal)) runtime.kill(containers);
  // Redis ignores SIGHUP.
  else if (!/^(?:HUP|1)$/.test(signal)) host.notSimulated('this signal', 'state');
}

const kill: DockerSubcommand = ({ args }, host) => {
  const options = parseOptions(args, 's signal', true);
  return each(options.rest, host, (containers) => sendSignal(containers, options, host));
};

/** `docker cp`, between the files of the host and those of a container. */
const cp: DockerSubcommand = ({ args, cwd }, host) => {
  const { rest } = parseOptions(args, '');
  if (rest.length !== 2) return errorResult('"docker cp" requires exactly 2 arguments.');
  if (rest.includes('-')) return host.notSimulated('docker cp with an archive', 'data');
  const ends: { files: ContainerFiles; path: string; name: string | undefined }[] = [];
  for (const arg of rest) {
    const [, name, path = arg] = /^([^/.:][^/:]*):(.*)$/.exec(arg) ?? [];
    const container = name === undefined ? undefined : findContainer(host, name);
    if (name !== undefined && container === undefined) return missingContainer(host, name);
    const files = container === undefined ? host.files : host.runtime.filesOf(container);
    ends.push({ files, name, path: posix.resolve(container === undefined ? cwd : '/', path) });
  }
  const [from, to] = [ends[0]!, ends[1]!];
  host.notFollowed('not all files of a container are simulated', 'detail');
  const isInto = entryOf(to.files, to.path)?.kind === 'folder' && !rest[0]!.endsWith('/.');
  try {
    copyPath(
      from.files,
      from.path,
      to.files,
      isInto ? posix.join(to.path, posix.basename(from.path)) : to.path,
    );
    return successResult();
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    const isInContainer = from.name !== undefined && entryOf(from.files, from.path) === null;
    return errorResult(
      isInContainer
        ? `Error response from daemon: Could not find the file ${from.path} in container ${from.name}`
        : error.message,
    );
  }
};

const SUBCOMMANDS: Readonly<Record<string, DockerSubcommand>> = {
  exec,
  ps,
  inspect,
  logs,
  network,
  volume,
  cp,
  run,
  stop,
  kill,
  start: ({ args }, host) =>
    each(parseOptions(args, '', true).rest, host, (containers) => {
      for (const container of containers) host.runtime.start([container]);
    }),
  restart: ({ args }, host) => {
    const options = parseOptions(args, 't time timeout s signal', true);
    return each(options.rest, host, (containers) => {
      for (const container of containers) host.runtime.restart([container], graceMsOf(options));
    });
  },
  pause: ({ args }, host) =>
    each(args, host, (containers) => {
      for (const container of containers) host.runtime.pause(container);
    }),
  unpause: ({ args }, host) =>
    each(args, host, (containers) => {
      for (const container of containers) host.runtime.unpause(container);
    }),
  rm: ({ args }, host) => {
    const options = parseOptions(args, '', true);
    const running = options.rest.find((name) => {
      const container = findContainer(host, name);
      return container?.state.isRunning;
    });
    if (running !== undefined && !hasOption(options, 'f', 'force')) {
      return errorResult(
        `Error response from daemon: cannot remove container "/${running}": container is running: stop the container before removing or force remove`,
      );
    }
    return each(options.rest, host, (containers) => host.runtime.remove(containers));
  },
  container: ({ args: [sub = '', ...args], ...call }, host) =>
    docker({ ...call, args: [sub === 'ls' ? 'ps' : sub, ...args] }, host),
  // A restart policy or a memory limit decides what a later fault does.
  update: (_, host) => host.notSimulated('docker update', 'state'),
  version: (_, host) => {
    host.notSimulated('docker version');
    return successResult('Docker version 27.3.1, build ce12230\n');
  },
};

/** Subcommands that do not act on running containers. Any other unknown one may create some. */
const HARMLESS_SUBCOMMAND =
  /^(?:pull|push|build|buildx|builder|tag|images?|rmi|info|stats|top|system|login|logout|port|events|history|search|save|load|context|diff|wait|prune|scout|help|)$/;

export async function docker(call: CommandCall, host: DockerHost): Promise<CommandResult> {
  const options = parseOptions(call.args, 'c context H host l log-level');
  const [name = hasOption(options, 'v', 'version') ? 'version' : '', ...args] = options.rest;
  const subcommand = Object.hasOwn(SUBCOMMANDS, name) ? SUBCOMMANDS[name] : undefined;
  if (subcommand === undefined)
    return host.notSimulated(
      shownSubcommand('docker', name),
      HARMLESS_SUBCOMMAND.test(name) ? 'output' : 'setup',
    );
  if (host.runtime.project === null && name !== 'version')
    return host.notFollowed(
      'the deployment is not one Compose project',
      /^(?:ps|logs|inspect)$/.test(name) ? 'output' : 'state',
    );
  host.runtime.advanceOneCommand();
  return subcommand({ ...call, args }, host);
}
