/** What `docker` tells of containers: `ps`, `inspect`, `logs`. */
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

/** A command of `docker`. */
export type Verb = (call: Call, host: DockerHost) => Answer | Promise<Answer>;

export const noSuchContainer = (name: string) =>
  failed(`Error response from daemon: No such container: ${name}`);

/** By name or by the beginning of its id. */
export function findBox({ site }: DockerHost, name: string): RunningContainer | undefined {
  const isId = /^[0-9a-f]{4,}$/.test(name);
  return site.boxes.find((box) => !box.isRemoved && (box.name === name || (isId && box.id.startsWith(name))));
}

function listed(call: Call, host: DockerHost): readonly RunningContainer[] {
  const options = readOptions(call.args, 'f filter n last format');
  const filters = options.all
    .filter(([name]) => name === 'f' || name === 'filter')
    .map(([, value]) => value.split('='));
  return host.site.boxes
    .filter((box) => !box.isRemoved && (has(options, 'a', 'all') || stateOf(box, host) !== 'exited'))
    .filter((box) =>
      filters.every(([kind, value = '']) => {
        if (kind === 'name') return new RegExp(value).test(box.name);
        if (kind === 'status') return fieldsOf(box, host).State === value;
        if (kind === 'health') return (host.health.statusOf(box) ?? 'none') === value;
        return true;
      }),
    );
}

export const ps: Verb = async (call, host) => {
  await host.health.look();
  const options = readOptions(call.args, 'f filter n last format');
  const boxes = listed(call, host);
  if (has(options, 'q', 'quiet')) return printed(boxes.map(({ id }) => `${id}\n`).join(''));
  const format = optionOf(options, 'format');
  const rows = boxes.map((box) => fieldsOf(box, host));
  if (format !== undefined) return printed(templated(format, rows));
  const names = ['ID', 'Image', 'Command', 'Status', 'Ports', 'Names'];
  const heads = ['CONTAINER ID', 'IMAGE', 'COMMAND', 'STATUS', 'PORTS', 'NAMES'];
  return printed(columns([heads, ...rows.map((row) => names.map((name) => row[name]!))]));
};

const NO_HEALTH = (format: string) =>
  failed(
    `template parsing error: template: :1:${Math.max(0, format.indexOf('.State.Health')) + 6}: executing "" at <.State.Health.Status>: map has no entry for key "Health"`,
  );

export const inspect: Verb = async ({ args }, host) => {
  await host.health.look();
  const options = readOptions(args, 'f format type', true);
  const format = optionOf(options, 'f', 'format');
  return together(
    options.rest.map((name) => {
      const box = findBox(host, name);
      if (box === undefined)
        return { stdout: '[]\n', stderr: `Error: No such object: ${name}\n`, exitCode: 1 };
      const fields = fieldsOf(box, host);
      const health = host.health.detailsOf(box);
      if (format !== undefined) {
        const text = withoutConditions(format, fields);
        return health === null && /\.State\.Health\.\w/.test(text)
          ? NO_HEALTH(text)
          : printed(`${filled(text, fields)}\n`);
      }
      const state = {
        Status: fields.State,
        Running: fields.State !== 'exited',
        Paused: box.isPaused,
        Restarting: fields.State === 'restarting',
        OOMKilled: box.isOutOfMemory,
        ExitCode: Number(fields['State.ExitCode']),
        ...(health === null ? {} : { Health: health }),
      };
      const settings = {
        IPAddress: fields.IPAddress,
        Networks: Object.fromEntries(
          [...box.place.addresses.keys()].map((network) => [network, { IPAddress: fields.IPAddress }]),
        ),
      };
      const container = {
        Id: box.id,
        State: state,
        Name: `/${box.name}`,
        RestartCount: box.restarts.count,
        HostConfig: { RestartPolicy: policyOf(box) },
        NetworkSettings: settings,
      };
      return printed(`${JSON.stringify([container], null, 4)}\n`);
    }),
  );
};

/** The lines of all that runs in these containers; a reader who follows them waits until there is something to see. */
export function logsOf(
  boxes: readonly RunningContainer[],
  options: Options,
  host: DockerHost,
  withNames: boolean,
): Answer {
  if (has(options, 'f', 'follow')) host.watch();
  const tail = Number(optionOf(options, 'n', 'tail') ?? Number.POSITIVE_INFINITY);
  const lines = boxes.flatMap((box) => {
    const own = box.nodes.flatMap((node) => logOf(host.site.play, node));
    const last = Number.isNaN(tail) ? own : own.slice(Math.max(0, own.length - tail));
    return last.map((line) => (withNames ? `${box.service.name}-${box.index}  | ${line}\n` : `${line}\n`));
  });
  return printed(lines.join(''));
}

export const logs: Verb = ({ args }, host) => {
  const options = readOptions(args, 'n tail since until', true);
  const [name = ''] = options.rest;
  const box = findBox(host, name);
  return box === undefined ? noSuchContainer(name) : logsOf([box], options, host, false);
};
