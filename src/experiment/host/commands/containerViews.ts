/** Simulates the read-only commands `docker ps`, `docker inspect` and `docker logs`. */
import { logOf } from '../../../simulation/console/logs.ts';
import type { RunningContainer } from '../containers/box.ts';
import type { DockerHost } from '../dockerHost.ts';
import {
  type Answer,
  type Call,
  failed,
  has,
  type Options,
  optionOf,
  printed,
  readOptions,
  together,
} from '../shell/call.ts';
import { fieldsOf, policyOf, stateOf } from './containerFields.ts';
import { columns, filled, templated, withoutConditions } from './table.ts';

/** A subcommand of `docker`. */
export type Verb = (call: Call, host: DockerHost) => Answer | Promise<Answer>;

export const noSuchContainer = (name: string) =>
  failed(`Error response from daemon: No such container: ${name}`);

/** Finds a container by its name or by a prefix of its id. */
export function findBox({ runtime }: DockerHost, name: string): RunningContainer | undefined {
  const isId = /^[0-9a-f]{4,}$/.test(name);
  return runtime.containers.find(
    (container) =>
      !container.isRemoved && (container.name === name || (isId && container.id.startsWith(name))),
  );
}

function listContainers(call: Call, host: DockerHost): readonly RunningContainer[] {
  const options = readOptions(call.args, 'f filter n last format');
  const filters = options.all
    .filter(([name]) => name === 'f' || name === 'filter')
    .map(([, value]) => value.split('='));
  return host.runtime.containers
    .filter(
      (container) =>
        !container.isRemoved && (has(options, 'a', 'all') || stateOf(container, host) !== 'exited'),
    )
    .filter((container) =>
      filters.every(([kind, value = '']) => {
        if (kind === 'name') return new RegExp(value).test(container.name);
        if (kind === 'status') return fieldsOf(container, host).State === value;
        if (kind === 'health') return (host.health.statusOf(container) ?? 'none') === value;
        return true;
      }),
    );
}

export const ps: Verb = async (call, host) => {
  await host.health.evaluate();
  const options = readOptions(call.args, 'f filter n last format');
  const containers = listContainers(call, host);
  if (has(options, 'q', 'quiet')) return printed(containers.map(({ id }) => `${id}\n`).join(''));
  const format = optionOf(options, 'format');
  const rows = containers.map((container) => fieldsOf(container, host));
  if (format !== undefined) return printed(templated(format, rows));
  const names = ['ID', 'Image', 'Command', 'Status', 'Ports', 'Names'];
  const headings = ['CONTAINER ID', 'IMAGE', 'COMMAND', 'STATUS', 'PORTS', 'NAMES'];
  return printed(columns([headings, ...rows.map((row) => names.map((name) => row[name]!))]));
};

const noHealthError = (format: string) =>
  failed(
    `template parsing error: template: :1:${Math.max(0, format.indexOf('.State.Health')) + 6}: executing "" at <.State.Health.Status>: map has no entry for key "Health"`,
  );

export const inspect: Verb = async ({ args }, host) => {
  await host.health.evaluate();
  const options = readOptions(args, 'f format type', true);
  const format = optionOf(options, 'f', 'format');
  return together(
    options.rest.map((name) => {
      const container = findBox(host, name);
      if (container === undefined)
        return { stdout: '[]\n', stderr: `Error: No such object: ${name}\n`, exitCode: 1 };
      const fields = fieldsOf(container, host);
      const health = host.health.detailsOf(container);
      if (format !== undefined) {
        const text = withoutConditions(format, fields);
        return health === null && /\.State\.Health\.\w/.test(text)
          ? noHealthError(text)
          : printed(`${filled(text, fields)}\n`);
      }
      const state = {
        Status: fields.State,
        Running: fields.State !== 'exited',
        Paused: container.isPaused,
        Restarting: fields.State === 'restarting',
        OOMKilled: container.isOutOfMemory,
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
        RestartCount: container.restarts.count,
        HostConfig: { RestartPolicy: policyOf(container) },
        NetworkSettings: settings,
      };
      return printed(`${JSON.stringify([details], null, 4)}\n`);
    }),
  );
};

/**
 * Prints the logs of all nodes in the containers. With `--follow`, first advances time until the cluster has
 * settled.
 */
export function logsOf(
  containers: readonly RunningContainer[],
  options: Options,
  host: DockerHost,
  withNames: boolean,
): Answer {
  if (has(options, 'f', 'follow')) host.waitUntilSettled();
  const tail = Number(optionOf(options, 'n', 'tail') ?? Number.POSITIVE_INFINITY);
  const lines = containers.flatMap((container) => {
    const allLines = container.nodes.flatMap((node) => logOf(host.runtime.simulation, node));
    const tailLines = Number.isNaN(tail) ? allLines : allLines.slice(Math.max(0, allLines.length - tail));
    return tailLines.map((line) =>
      withNames ? `${container.service.name}-${container.index}  | ${line}\n` : `${line}\n`,
    );
  });
  return printed(lines.join(''));
}

export const logs: Verb = ({ args }, host) => {
  const options = readOptions(args, 'n tail since until', true);
  const [name = ''] = options.rest;
  const container = findBox(host, name);
  return container === undefined ? noSuchContainer(name) : logsOf([container], options, host, false);
};
