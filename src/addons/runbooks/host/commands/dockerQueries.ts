/** Simulates the read-only commands `docker ps`, `docker inspect` and `docker logs`. */
import { nodeLogOf } from '../../console/nodeLog.ts';
import { healthOf, type RunningContainer } from '../containers/runningContainer.ts';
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
} from '../shell/hostCommand.ts';
import { containerFieldsOf, containerStateOf, healthDetailsOf, restartPolicyOf } from './containerFields.ts';
import { fillTemplate, formatColumns, renderTemplateRows, resolveConditionals } from './dockerFormat.ts';
import { missingContainer, missingObject } from './missingObjects.ts';

/** A subcommand of `docker`. */
export type DockerSubcommand = (
  call: CommandCall,
  host: DockerHost,
) => CommandResult | Promise<CommandResult>;

/** Finds a container by its name or by a prefix of its id. */
export function findContainer({ runtime }: DockerHost, name: string): RunningContainer | undefined {
  const isId = /^[0-9a-f]{4,}$/.test(name);
  return runtime.containers.find(
    (container) =>
      !container.state.isRemoved && (container.name === name || (isId && container.id.startsWith(name))),
  );
}

function matches(pattern: string, name: string): boolean {
  try {
    return new RegExp(pattern).test(name);
  } catch {
    return false;
  }
}

function listContainers(call: CommandCall, host: DockerHost): readonly RunningContainer[] {
  const options = parseOptions(call.args, 'f filter n last format');
  const filters = options.all
    .filter(([name]) => name === 'f' || name === 'filter')
    .map(([, value]) => value.split('='));
  return host.runtime.containers
    .filter(
      (container) =>
        !container.state.isRemoved &&
        (hasOption(options, 'a', 'all') || containerStateOf(container) !== 'exited'),
    )
    .filter((container) =>
      filters.every(([kind, value = '', label]) => {
        // Several name filters are alternatives.
        if (kind === 'name')
          return filters.some(
            ([other, pattern = '']) =>
              other === 'name' &&
              [container.name, `/${container.name}`].some((name) => matches(pattern, name)),
          );
        if (kind === 'status') return containerFieldsOf(container, host).State === value;
        if (kind === 'health') return (healthOf(container) ?? 'none') === value;
        if (kind === 'ancestor') return container.service.image.startsWith(value);
        if (value === 'com.docker.compose.service') return container.service.name === label;
        return true;
      }),
    );
}

export const ps: DockerSubcommand = (call, host) => {
  const options = parseOptions(call.args, 'f filter n last format');
  const containers = listContainers(call, host);
  if (hasOption(options, 'q', 'quiet')) return successResult(containers.map(({ id }) => `${id}\n`).join(''));
  const format = optionOf(options, 'format');
  const rows = containers.map((container) => containerFieldsOf(container, host));
  if (format !== undefined) return successResult(renderTemplateRows(format, rows));
  const names = ['ID', 'Image', 'Command', 'Status', 'Ports', 'Names'];
  const headings = ['CONTAINER ID', 'IMAGE', 'COMMAND', 'STATUS', 'PORTS', 'NAMES'];
  return successResult(formatColumns([headings, ...rows.map((row) => names.map((name) => row[name]!))]));
};

const noHealthError = (format: string) =>
  errorResult(
    `template parsing error: template: :1:${Math.max(0, format.indexOf('.State.Health')) + 6}: executing "" at <.State.Health.Status>: map has no entry for key "Health"`,
  );

export const inspect: DockerSubcommand = ({ args }, host) => {
  const options = parseOptions(args, 'f format type', true);
  const format = optionOf(options, 'f', 'format');
  return combineResults(
    options.rest.map((name) => {
      const container = findContainer(host, name);
      if (container === undefined)
        return host.networkNames().includes(name)
          ? host.notSimulated('docker inspect of a network')
          : missingObject(host, name);
      const fields = containerFieldsOf(container, host);
      const health = healthDetailsOf(container);
      if (format !== undefined) {
        const text = resolveConditionals(format, fields);
        if (/\$\w|\b(?:index|printf)\b/.test(text) || fillTemplate(text, fields).trim() === '')
          host.notFollowed('not all fields of docker inspect are simulated', 'detail');
        return health === null && /\.State\.Health\.\w/.test(text)
          ? noHealthError(text)
          : successResult(`${fillTemplate(text, fields)}\n`);
      }
      host.notFollowed('not all fields of docker inspect are simulated', 'detail');
      const state = {
        Status: fields.State,
        Running: fields.State !== 'exited',
        Paused: container.state.isPaused,
        Restarting: fields.State === 'restarting',
        OOMKilled: container.state.isOutOfMemory,
        ExitCode: Number(fields['State.ExitCode']),
        ...(health === null ? {} : { Health: health }),
      };
      const settings = {
        IPAddress: fields.IPAddress,
        Networks: Object.fromEntries(
          [...container.place.addresses.keys()].map((network) => [network, { IPAddress: fields.IPAddress }]),
        ),
      };
      const details = {
        Id: container.id,
        State: state,
        Name: `/${container.name}`,
        RestartCount: container.state.restarts,
        HostConfig: { RestartPolicy: restartPolicyOf(container) },
        NetworkSettings: settings,
      };
      return successResult(`${JSON.stringify([details], null, 4)}\n`);
    }),
  );
};

/**
 * Prints the logs of all nodes in the containers. With `--follow`, first advances time until the cluster has
 * settled.
 */
export function printLogs(
  containers: readonly RunningContainer[],
  options: ParsedOptions,
  host: DockerHost,
  withNames: boolean,
): CommandResult {
  if (hasOption(options, 'f', 'follow')) host.waitUntilSettled();
  const [first] = containers;
  if (first !== undefined && containers.every(({ nodes }) => nodes.length === 0))
    return host.notFollowed(host.unknownContentsOf(first), 'output');
  host.notFollowed('the simulated logs lack some lines of the real ones', 'detail');
  const tail = Number(optionOf(options, 'n', 'tail') ?? Number.POSITIVE_INFINITY);
  const lines = containers.flatMap((container) => {
    const allLines = container.nodes.flatMap((node) => nodeLogOf(host.runtime.simulation, node));
    const tailLines = Number.isNaN(tail) ? allLines : allLines.slice(Math.max(0, allLines.length - tail));
    return tailLines.map((line) =>
      withNames ? `${container.service.name}-${container.index}  | ${line}\n` : `${line}\n`,
    );
  });
  return successResult(lines.join(''));
}

export const logs: DockerSubcommand = ({ args }, host) => {
  const options = parseOptions(args, 'n tail since until', true);
  const [name = ''] = options.rest;
  const container = findContainer(host, name);
  return container === undefined
    ? missingContainer(host, name)
    : printLogs([container], options, host, false);
};
