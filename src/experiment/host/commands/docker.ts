/** Simulates the `docker` command on the deployment's containers, with Docker's own messages. */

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
} from '../shell/command.ts';
import { formatColumns } from './dockerFormat.ts';
import { type DockerSubcommand, findContainer, inspect, logs, noSuchContainer, ps } from './dockerQueries.ts';
import { listVolumes, removeVolume } from './volumes.ts';

/** Applies an action to the named containers. Prints each name, or an error if there is no such container. */
async function each(
  names: readonly string[],
  host: DockerHost,
  action: (containers: readonly RunningContainer[]) => void,
): Promise<CommandResult> {
  if (names.length === 0) return errorResult('"docker" requires at least 1 argument.');
  const containers = names.map((name) => findContainer(host, name));
  action(containers.filter((container) => container !== undefined));
  return combineResults(
    names.map((name, index) =>
      containers[index] === undefined ? noSuchContainer(name) : successResult(`${name}\n`),
    ),
  );
}

const EXEC_VALUE_OPTIONS = 'e env u user w workdir detach-keys env-file';

const exec: DockerSubcommand = async ({ args, stdin, isStdoutTty, isStdinTty }, host) => {
  const options = parseOptions(args, EXEC_VALUE_OPTIONS);
  const [name, ...command] = options.rest;
  if (name === undefined || command.length === 0)
    return errorResult('"docker exec" requires at least 2 arguments.');
  const tty = hasOption(options, 't', 'tty');
  if (tty && !isStdinTty) return errorResult('the input device is not a TTY');
  const container = findContainer(host, name);
  if (container === undefined) return noSuchContainer(name);
  return host.containerShells.exec(container, command, {
    stdin: hasOption(options, 'i', 'interactive') ? stdin : '',
    tty,
    isStdoutTty: isStdoutTty && tty,
    isDetached: hasOption(options, 'd', 'detach'),
    env: envOptionsOf(options),
  });
};

export function envOptionsOf({ all }: ParsedOptions): Record<string, string> {
  const assignments = all
    .filter(([name]) => name === 'e' || name === 'env')
    .map(([, value]) => value.split('='));
  return Object.fromEntries(assignments.map(([name, ...value]) => [name!, value.join('=')]));
}

const network: DockerSubcommand = ({ args: [sub = 'ls', ...args] }, host) => {
  const { rest } = parseOptions(args, 'ip alias driver d subnet gateway f format', true);
  if (sub !== 'connect' && sub !== 'disconnect')
    return successResult(sub === 'create' ? `${rest[0] ?? ''}\n` : '');
  const [name = '', containerName = ''] = rest;
  const networkNames = host.runtime.networkNames();
  if (!networkNames.includes(name))
    return errorResult(`Error response from daemon: network ${name} not found`);
  const container = findContainer(host, containerName);
  if (container === undefined) return noSuchContainer(containerName);
  if (container.nodes.length > 0) {
    host.runtime.do(
      sub === 'connect'
        ? { do: 'rejoin', target: container.nodes }
        : { do: 'isolate', target: container.nodes, forUs: null },
    );
  }
  return successResult();
};

const volume: DockerSubcommand = async ({ args: [sub = 'ls', ...args] }, host) => {
  const { rest } = parseOptions(args, 'f filter format d driver', true);
  if (sub === 'ls')
    return successResult(
      formatColumns([['DRIVER', 'VOLUME NAME'], ...listVolumes(host).map((name) => ['local', name])]),
    );
  if (sub === 'rm') return combineResults(rest.map((name) => removeVolume(host, name)));
  return successResult(rest.map((name) => `${name}\n`).join(''));
};

/** Simulates `docker cp`, as in `docker cp container:/data/dump.rdb .`. */
const cp: DockerSubcommand = async ({ args, run }, host) => {
  const { rest } = parseOptions(args, '');
  const paths = rest.map((arg) => {
    const [, name, path] = /^([^/.:][^/:]*):(.*)$/.exec(arg) ?? [];
    if (name === undefined) return { path: arg };
    const container = findContainer(host, name);
    return container === undefined ? { missing: name } : { path: host.hostPath(container, path!) };
  });
  const missing = paths.find((each) => 'missing' in each);
  if (missing !== undefined) return noSuchContainer(missing.missing!);
  const [from, to] = paths.map(({ path = '' }) => `'${path}'`);
  const { exitCode } = await run(`cp -r ${from} ${to}`);
  return exitCode === 0
    ? successResult()
    : errorResult(
        `Error response from daemon: Could not find the file ${rest[0]!.replace(/^[^:]*:/, '')} in container ${rest[0]!.replace(/:.*/, '')}`,
      );
};

const RUN_VALUE_OPTIONS = `${EXEC_VALUE_OPTIONS} v volume name network net p publish entrypoint h hostname restart m memory l label mount ip link add-host cpus log-driver pull platform ulimit user`;

const run: DockerSubcommand = async ({ args, stdin, cwd, isStdoutTty, isStdinTty }, host) => {
  const options = parseOptions(args, RUN_VALUE_OPTIONS);
  const [image = '', ...command] = options.rest;
  if (hasOption(options, 't', 'tty') && !isStdinTty) return errorResult('the input device is not a TTY');
  const entrypoint = optionOf(options, 'entrypoint');
  const fullCommand = entrypoint === undefined ? command : [entrypoint, ...command];
  const volumes = options.all.filter(([name]) => name === 'v' || name === 'volume').map(([, value]) => value);
  const name = optionOf(options, 'network', 'net');
  if (
    name !== undefined &&
    name !== 'host' &&
    name !== 'bridge' &&
    !name.startsWith('container:') &&
    !host.runtime.networkNames().includes(name)
  ) {
    return errorResult(`docker: Error response from daemon: network ${name} not found.`, 125);
  }
  const tty = hasOption(options, 't', 'tty');
  return host.containerShells.runImage(image, fullCommand, {
    stdin,
    tty,
    isStdoutTty: isStdoutTty && tty,
    env: envOptionsOf(options),
    volumes,
    cwd,
    network: name ?? 'bridge',
    isDetached: hasOption(options, 'd', 'detach'),
  });
};

const stop: DockerSubcommand = ({ args }, host) => {
  const options = parseOptions(args, 't time timeout s signal', true);
  const graceS = optionOf(options, 't', 'time', 'timeout');
  return each(options.rest, host, (containers) =>
    host.runtime.stop(containers, graceS === undefined ? null : 1000 * Number(graceS)),
  );
};

const kill: DockerSubcommand = ({ args }, host) => {
  const options = parseOptions(args, 's signal', true);
  const signal = (optionOf(options, 's', 'signal') ?? 'KILL').replace(/^SIG/, '');
  return each(options.rest, host, (containers) => {
    if (/^(?:TERM|INT|15|2)$/.test(signal)) host.runtime.stop(containers, 60_000);
    else if (/^(?:STOP|19)$/.test(signal)) for (const container of containers) host.runtime.pause(container);
    else if (/^(?:CONT|18)$/.test(signal))
      for (const container of containers) host.runtime.unpause(container);
    else host.runtime.kill(containers);
  });
};

const noop: DockerSubcommand = () => successResult();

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
    each(parseOptions(args, '', true).rest, host, (containers) => host.runtime.start(containers)),
  restart: ({ args }, host) => {
    const options = parseOptions(args, 't time timeout s signal', true);
    return each(options.rest, host, (containers) => {
      host.runtime.stop(containers, null);
      host.runtime.start(containers);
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
      return container !== undefined && host.runtime.isRunning(container);
    });
    if (running !== undefined && !hasOption(options, 'f', 'force')) {
      return errorResult(
        `Error response from daemon: cannot remove container "/${running}": container is running: stop the container before removing or force remove`,
      );
    }
    return each(options.rest, host, (containers) => host.remove(containers));
  },
  container: ({ args: [sub = '', ...args], ...call }, host) =>
    docker({ ...call, args: [sub === 'ls' ? 'ps' : sub, ...args] }, host),
  pull: noop,
  build: noop,
  images: noop,
  image: noop,
  info: noop,
  version: () => successResult('Docker version 27.3.1, build ce12230\n'),
  stats: noop,
  top: noop,
  system: noop,
  login: noop,
  update: noop,
  port: noop,
  events: noop,
};

export async function docker(call: CommandCall, host: DockerHost): Promise<CommandResult> {
  const { rest } = parseOptions(call.args, 'c context H host l log-level');
  const [name = '', ...args] = rest;
  const subcommand = Object.hasOwn(SUBCOMMANDS, name) ? SUBCOMMANDS[name] : undefined;
  if (subcommand === undefined)
    return errorResult(`docker: '${name}' is not a docker command.\nSee 'docker --help'`);
  host.runtime.advanceOneCommand();
  return subcommand({ ...call, args }, host);
}
