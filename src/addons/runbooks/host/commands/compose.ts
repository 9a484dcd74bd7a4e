/** Simulates `docker compose` and `docker-compose` on the services of the deployment. */

import { posix } from 'node:path';
import { healthOf, type RunningContainer } from '../containers/runningContainer.ts';
import type { DockerHost } from '../dockerHost.ts';
import {
  type CommandCall,
  type CommandResult,
  errorResult,
  hasOption,
  optionOf,
  type ParsedOptions,
  parseOptions,
  successResult,
  valuesOf,
} from '../shell/hostCommand.ts';
import { composeTargetOf } from './composeFiles.ts';
import { findFlagError } from './composeFlags.ts';
import { containerFieldsOf, containerStateOf, containerStatusOf } from './containerFields.ts';
import { docker, graceMsOf, sendSignal } from './docker.ts';
import { formatColumns, renderTemplateRows } from './dockerFormat.ts';
import { printLogs } from './dockerQueries.ts';
import { mountOptionsOf } from './dockerRun.ts';
import { changesOf, dockerExec, noteUnknownContents, runInContainer } from './exec.ts';
import { missingService } from './missingObjects.ts';
import { shownSubcommand } from './shownCall.ts';
import {
  restartInOrder,
  startInOrder,
  stopInOrder,
  waitUntilHealthy,
  withDependencies,
} from './startOrder.ts';
import { removeVolume } from './volumes.ts';

type ComposeSubcommand = (call: CommandCall, host: DockerHost) => CommandResult | Promise<CommandResult>;

/**
 * Selects the containers of the named services, or all if `names` is empty. `missing` is the first unknown
 * service.
 */
function selectContainers(
  names: readonly string[],
  host: DockerHost,
): { containers: readonly RunningContainer[]; missing?: string } {
  const all = host.runtime.containers.filter((container) => !host.isRunByHand(container));
  const missing = names.find((name) => !all.some(({ service }) => service.name === name));
  if (missing !== undefined) return { containers: [], missing };
  return {
    containers: all.filter(({ service }) => names.length === 0 || names.includes(service.name)),
  };
}

/**
 * Applies an action to the services' existing containers and reports the progress on stderr, as Compose does.
 */
function each(
  names: readonly string[],
  host: DockerHost,
  statusText: string,
  action: (containers: readonly RunningContainer[]) => void,
): CommandResult {
  const { containers, missing } = selectContainers(names, host);
  if (missing !== undefined) return missingService(host, missing);
  const existing = containers.filter(({ state }) => !state.isRemoved);
  host.noteAbsent(existing);
  action(existing);
  return {
    stdout: '',
    stderr: existing.map(({ name }) => ` Container ${name}  ${statusText}\n`).join(''),
    exitCode: 0,
  };
}

const EXEC_VALUE_OPTIONS = 'e env u user w workdir index detach-keys';

const exec: ComposeSubcommand = (call, host) => {
  const { args, stdin, isStdoutTty, isStdinTty } = call;
  const options = parseOptions(args, EXEC_VALUE_OPTIONS);
  const [name = '', ...command] = options.rest;
  const tty = isStdoutTty && !hasOption(options, 'T', 'no-TTY', 'no-tty');
  const { containers, missing } = selectContainers([name], host);
  const notRunning = `service "${name}" is not running`;
  if (missing !== undefined) return missingService(host, name, notRunning);
  if (!containers.some((container) => container.state.isRunning)) return errorResult(notRunning);
  const index = Number(optionOf(options, 'index') ?? 0);
  const container =
    index === 0
      ? containers.find((each) => each.state.isRunning)
      : containers.find((each) => each.index === index);
  if (container === undefined || container.state.isRemoved)
    return errorResult(`service "${name}" is not running container #${index}`);
  if (tty && !isStdinTty) return errorResult('the input device is not a TTY');
  return dockerExec(host, container, {
    call,
    words: command,
    input: stdin,
    tty,
    isDetached: hasOption(options, 'd', 'detach'),
    changes: changesOf(options, call),
  });
};

const up: ComposeSubcommand = ({ args }, host) => {
  const options = parseOptions(
    args,
    'scale t timeout wait-timeout pull exit-code-from attach no-attach',
    true,
  );
  const scales = new Map(valuesOf(options, 'scale').map((value) => value.split('=') as [string, string]));
  const { containers, missing } = selectContainers(options.rest, host);
  if (missing !== undefined) return missingService(host, missing);
  for (const [name, count] of scales) {
    const { containers: existing, missing: unknown } = selectContainers([name], host);
    if (unknown !== undefined) return missingService(host, name);
    if (Number(count) <= existing.length) continue;
    if (existing[0]!.service.containerName !== null)
      return errorResult(
        `Docker requires each container to have a unique name, but ${name} has a container_name`,
      );
    const reason = `only ${existing.length} of the ${Number(count)} containers of ${name} are simulated`;
    host.notFollowed(reason, existing[0]!.nodes.length === 0 ? 'detail' : 'partial');
  }
  const requested = new Set(options.rest);
  const wanted = containers.filter(
    (container) => requested.has(container.service.name) || host.isActive(container.service),
  );
  const all = hasOption(options, 'no-deps') ? wanted : withDependencies(wanted, host);
  const kept = all.filter(({ service, index }) => index <= Number(scales.get(service.name) ?? service.count));
  const surplus = all.filter((container) => !kept.includes(container));
  if (surplus.length > 0) host.runtime.remove(surplus.filter(({ state }) => !state.isRemoved));
  const renewsVolumes = hasOption(options, 'V', 'renew-anon-volumes');
  const forced = renewsVolumes || hasOption(options, 'force-recreate') ? wanted : [];
  const outdated = kept.filter(
    (each) =>
      !each.state.isRemoved &&
      (forced.includes(each) ||
        host.runtime.attachmentOf(each) === null ||
        (hasOption(options, 'always-recreate-deps') && !wanted.includes(each))),
  );
  if (outdated.length > 0) host.runtime.remove(outdated, !renewsVolumes);
  const started = kept.filter((container) => !container.state.isRunning);
  const timeoutS = optionOf(options, 'wait-timeout');
  const error =
    startInOrder(started, host) ??
    (hasOption(options, 'wait')
      ? waitUntilHealthy(kept, host, timeoutS === undefined ? undefined : 1000 * Number(timeoutS))
      : null);
  const lines = kept.map(
    (container) => ` Container ${container.name}  ${started.includes(container) ? 'Started' : 'Running'}\n`,
  );
  return error === null
    ? { stdout: '', stderr: lines.join(''), exitCode: 0 }
    : { stdout: '', stderr: `${lines.join('')}${error}\n`, exitCode: 1 };
};

const down: ComposeSubcommand = ({ args }, host) => {
  const options = parseOptions(args, 't timeout rmi', true);
  const selected = selectContainers(options.rest, host).containers;
  const containers = selected.filter(({ state }) => !state.isRemoved);
  stopInOrder(containers, host, graceMsOf(options));
  host.runtime.remove(containers);
  const sources = hasOption(options, 'v', 'volumes')
    ? selected.flatMap(({ mounts }) => [...mounts.values()])
    : [];
  for (const source of sources) removeVolume(host, source);
  return {
    stdout: '',
    stderr: containers.map(({ name }) => ` Container ${name}  Removed\n`).join(''),
    exitCode: 0,
  };
};

const ps: ComposeSubcommand = ({ args }, host) => {
  const options = parseOptions(args, 'filter format status', true);
  const { containers, missing } = selectContainers(options.rest, host);
  if (missing !== undefined) return missingService(host, missing);
  const status = optionOf(options, 'status') ?? /^status=(.*)/.exec(optionOf(options, 'filter') ?? '')?.[1];
  const listed = containers.filter(
    (container) =>
      !container.state.isRemoved &&
      (status === undefined
        ? hasOption(options, 'a', 'all') || containerStateOf(container) !== 'exited'
        : containerStateOf(container) === status),
  );
  if (hasOption(options, 'q', 'quiet')) return successResult(listed.map(({ id }) => `${id}\n`).join(''));
  if (hasOption(options, 'services'))
    return successResult(listed.map(({ service }) => `${service.name}\n`).join(''));
  const format = optionOf(options, 'format');
  const rows = listed.map((container) => ({
    Name: container.name,
    Names: container.name,
    Image: containerFieldsOf(container, host).Image!,
    Service: container.service.name,
    Status: containerStatusOf(container, host),
    State: containerStateOf(container),
    Ports: containerFieldsOf(container, host).Ports!,
    Health: healthOf(container) ?? '',
  }));
  if (format === 'json') return successResult(rows.map((row) => `${JSON.stringify(row)}\n`).join(''));
  if (format !== undefined && format !== 'table') return successResult(renderTemplateRows(format, rows));
  return successResult(
    formatColumns([
      ['NAME', 'IMAGE', 'SERVICE', 'STATUS', 'PORTS'],
      ...rows.map((row) => [row.Name, row.Image, row.Service, row.Status, row.Ports]),
    ]),
  );
};

const run: ComposeSubcommand = (call, host) => {
  const { args, stdin, isStdoutTty, isStdinTty, cwd } = call;
  const options = parseOptions(args, `${EXEC_VALUE_OPTIONS} name entrypoint v volume p publish l label`);
  const [name = '', ...command] = options.rest;
  const { containers, missing } = selectContainers([name], host);
  const [container] = containers;
  if (missing !== undefined || container === undefined) return missingService(host, name);
  const tty = isStdoutTty && !hasOption(options, 'T', 'no-TTY', 'no-tty');
  if (tty && !isStdinTty) return errorResult('the input device is not a TTY');
  const entrypoint = optionOf(options, 'entrypoint')?.split(' ') ?? container.service.entrypoint?.words ?? [];
  const runCommand = command.length > 0 ? command : (container.service.command?.words ?? []);
  const words = [...entrypoint, ...runCommand];
  const request = { call, words, input: stdin, tty, changes: changesOf(options, call) };
  noteUnknownContents(host, { ...container, nodes: [] }, request);
  const { runtime } = host;
  const oneOff = runtime.createOneOff(
    container.definition,
    new Map([...container.mounts, ...mountOptionsOf(options, cwd)]),
  );
  const [key = ''] = container.place.addresses.keys();
  return runInContainer(
    host,
    oneOff,
    { nodes: [], network: runtime.project!.networkNames.get(key) ?? 'host' },
    request,
  );
};

const serviceCommand =
  (
    statusText: string,
    action: (containers: readonly RunningContainer[], host: DockerHost, options: ParsedOptions) => void,
  ): ComposeSubcommand =>
  ({ args }, host) => {
    const options = parseOptions(args, 't timeout s signal', true);
    return each(options.rest, host, statusText, (containers) => action(containers, host, options));
  };

const SUBCOMMANDS: Readonly<Record<string, ComposeSubcommand>> = {
  exec,
  up,
  down,
  ps,
  run,
  stop: serviceCommand('Stopped', (containers, host, options) =>
    stopInOrder(containers, host, graceMsOf(options)),
  ),
  start: ({ args }, host) => {
    const { containers, missing } = selectContainers(args, host);
    if (missing !== undefined) return missingService(host, missing);
    const removed = args.find((name) =>
      containers.every((container) => container.service.name !== name || container.state.isRemoved),
    );
    if (removed !== undefined) return errorResult(`service "${removed}" has no container to start`);
    const stopped = withDependencies(containers, host).filter(
      ({ state }) => !state.isRemoved && !state.isRunning,
    );
    const error = startInOrder(stopped, host);
    return error === null
      ? each(
          [...containers, ...stopped].map(({ service }) => service.name),
          host,
          'Started',
          () => {},
        )
      : errorResult(error);
  },
  restart: serviceCommand('Started', (containers, host, options) =>
    restartInOrder(containers, host, graceMsOf(options), !hasOption(options, 'no-deps')),
  ),
  kill: serviceCommand('Killed', (containers, host, options) => sendSignal(containers, options, host)),
  pause: serviceCommand('Paused', (containers, { runtime }) => {
    for (const container of containers) runtime.pause(container);
  }),
  unpause: serviceCommand('Unpaused', (containers, { runtime }) => {
    for (const container of containers) runtime.unpause(container);
  }),
  rm: ({ args }, host) => {
    const options = parseOptions(args, '', true);
    const isForced = hasOption(options, 's', 'stop');
    return each(options.rest, host, 'Removed', (containers) =>
      host.runtime.remove(containers.filter((container) => isForced || !container.state.isRunning)),
    );
  },
  logs: ({ args }, host) => {
    const options = parseOptions(args, 'n tail since until index', true);
    const { containers, missing } = selectContainers(options.rest, host);
    return missing === undefined
      ? printLogs(containers, options, host, !hasOption(options, 'no-log-prefix'))
      : missingService(host, missing);
  },
  scale: ({ args, ...call }, host) =>
    up({ ...call, args: args.flatMap((arg) => (arg.includes('=') ? ['--scale', arg] : [arg])) }, host),
  build: ({ args }, host) => {
    const { missing } = selectContainers(parseOptions(args, 'build-arg m memory progress', true).rest, host);
    return missing === undefined ? successResult() : missingService(host, missing);
  },
  config: ({ args }, host) => {
    const names = new Set(selectContainers([], host).containers.map(({ service }) => `${service.name}\n`));
    if (args.includes('--services')) return successResult([...names].join(''));
    return host.notFollowed('sentinelsim does not print the merged Compose file', 'detail');
  },
  cp: ({ args, ...call }, host) => {
    const nameOf = (service: string) => selectContainers([service], host).containers[0]?.name ?? service;
    return docker(
      { ...call, args: ['cp', ...args.map((arg) => arg.replace(/^[\w.-]+(?=:)/, nameOf))] },
      host,
    );
  },
};

export async function compose(call: CommandCall, host: DockerHost): Promise<CommandResult> {
  const options = parseOptions(
    call.args,
    'f file p project-name profile env-file project-directory ansi parallel progress',
  );
  const [name = 'version', ...args] = options.rest;
  const subcommand = Object.hasOwn(SUBCOMMANDS, name) ? SUBCOMMANDS[name] : undefined;
  if (subcommand === undefined) {
    host.notSimulated(shownSubcommand('docker', 'compose', name));
    return successResult(name === 'version' ? 'Docker Compose version v2.29.7\n' : '');
  }
  const target = await composeTargetOf(options, call, host);
  if (target.kind === 'missing') return errorResult(`open ${target.file}: no such file or directory`);
  if (name === 'up') host.composeStarts.push(target.kind === 'own' ? null : target.files);
  if (target.kind === 'other') {
    const [file] = target.files;
    return host.runtime.project === null || file === undefined
      ? host.notFollowed('the deployment is not one Compose project', 'state')
      : host.notFollowed(
          `${posix.relative(host.setting.root ?? host.folder, file)} is another Compose project`,
          'output',
        );
  }
  const flagError = findFlagError(name, args);
  if (flagError !== undefined) return errorResult(flagError);
  if (name === 'up') host.filesAtFirstStart ??= host.editedFiles.texts();
  const profiles = [...valuesOf(options, 'profile'), ...(call.env.COMPOSE_PROFILES?.split(',') ?? [])];
  for (const profile of profiles) host.activateProfile(profile);
  host.runtime.advanceOneCommand();
  return subcommand({ ...call, args }, host);
}
