/** `docker compose` and `docker-compose`: the same on services. */

import type { RunningContainer } from '../containers/box.ts';
import type { DockerHost } from '../dockerHost.ts';
import { type Answer, type Call, failed, has, optionOf, printed, readOptions } from '../shell/call.ts';
import { stateOf, statusOf } from './containerFields.ts';
import { logsOf } from './containerViews.ts';
import { variablesIn } from './docker.ts';
import { startInOrder, untilHealthy } from './startOrder.ts';
import { columns, templated } from './table.ts';
import { removeVolume, volumesOf } from './volumes.ts';

type Verb = (call: Call, host: DockerHost) => Answer | Promise<Answer>;

const NO_SERVICE = (name: string) => failed(`no such service: ${name}`);

/** The containers of these services, or of all; `missing`: a service that the project does not have. */
function boxesOf(
  names: readonly string[],
  { site }: DockerHost,
): { boxes: readonly RunningContainer[]; missing?: string } {
  const missing = names.find((name) => !site.boxes.some(({ service }) => service.name === name));
  if (missing !== undefined) return { boxes: [], missing };
  return { boxes: site.boxes.filter(({ service }) => names.length === 0 || names.includes(service.name)) };
}

/** Does something to the containers that are there. Compose tells what it does on its error output. */
function each(
  names: readonly string[],
  host: DockerHost,
  past: string,
  act: (boxes: readonly RunningContainer[]) => void,
): Answer {
  const { boxes, missing } = boxesOf(names, host);
  if (missing !== undefined) return NO_SERVICE(missing);
  const there = boxes.filter(({ isRemoved }) => !isRemoved);
  act(there);
  return {
    stdout: '',
    stderr: there.map(({ name }) => ` Container ${name}  ${past}\n`).join(''),
    exitCode: 0,
  };
}

const EXEC = 'e env u user w workdir index detach-keys';

const exec: Verb = ({ args, stdin, isShown, isTyped }, host) => {
  const options = readOptions(args, EXEC);
  const [name = '', ...words] = options.rest;
  const tty = isShown && !has(options, 'T', 'no-TTY', 'no-tty');
  const { boxes, missing } = boxesOf([name], host);
  if (missing !== undefined || !boxes.some((box) => host.site.isRunning(box))) {
    return failed(`service "${name}" is not running`);
  }
  const index = Number(optionOf(options, 'index') ?? 0);
  const box =
    index === 0
      ? boxes.find((each) => host.site.isRunning(each))
      : boxes.find((each) => each.index === index);
  if (box === undefined || box.isRemoved)
    return failed(`service "${name}" is not running container #${index}`);
  if (tty && !isTyped) return failed('the input device is not a TTY');
  return host.containers.runIn(box, words, {
    stdin,
    tty,
    isShown: tty,
    isDetached: has(options, 'd', 'detach'),
    env: variablesIn(options),
  });
};

const up: Verb = async ({ args }, host) => {
  const options = readOptions(
    args,
    'scale t timeout wait-timeout pull exit-code-from attach no-attach',
    true,
  );
  const scales = new Map(
    options.all.filter(([name]) => name === 'scale').map(([, value]) => value.split('=') as [string, string]),
  );
  const { boxes, missing } = boxesOf(options.rest, host);
  if (missing !== undefined) return NO_SERVICE(missing);
  const asked = new Set(options.rest);
  const wanted = boxes.filter((box) => asked.has(box.service.name) || host.isActive(box.service));
  const needed = new Set(wanted.flatMap(({ service }) => service.dependsOn));
  const all = host.site.boxes.filter((box) => wanted.includes(box) || needed.has(box.service.name));
  const kept = all.filter(({ service, index }) => index <= Number(scales.get(service.name) ?? service.count));
  const surplus = all.filter((box) => !kept.includes(box));
  if (surplus.length > 0) host.remove(surplus.filter(({ isRemoved }) => !isRemoved));
  const isNew = has(options, 'force-recreate', 'V', 'renew-anon-volumes');
  if (isNew) host.remove(kept.filter(({ isRemoved }) => !isRemoved));
  const started = kept.filter((box) => !host.site.isRunning(box));
  const longestS = optionOf(options, 'wait-timeout');
  const wrong =
    (await startInOrder(started, host)) ??
    (has(options, 'wait')
      ? await untilHealthy(kept, host, longestS === undefined ? undefined : 1000 * Number(longestS))
      : null);
  const lines = kept.map(
    (box) => ` Container ${box.name}  ${started.includes(box) ? 'Started' : 'Running'}\n`,
  );
  return wrong === null
    ? { stdout: '', stderr: lines.join(''), exitCode: 0 }
    : { stdout: '', stderr: `${lines.join('')}${wrong}\n`, exitCode: 1 };
};

const down: Verb = ({ args }, host) => {
  const options = readOptions(args, 't timeout rmi', true);
  const boxes = host.site.boxes.filter(({ isRemoved }) => !isRemoved);
  host.remove(boxes);
  if (has(options, 'v', 'volumes')) for (const name of volumesOf(host)) removeVolume(host, name);
  return {
    stdout: '',
    stderr: boxes.map(({ name }) => ` Container ${name}  Removed\n`).join(''),
    exitCode: 0,
  };
};

const ps: Verb = async ({ args }, host) => {
  await host.health.look();
  const options = readOptions(args, 'filter format status', true);
  const { boxes, missing } = boxesOf(options.rest, host);
  if (missing !== undefined) return NO_SERVICE(missing);
  const shown = boxes.filter(
    (box) => !box.isRemoved && (has(options, 'a', 'all') || stateOf(box, host) !== 'exited'),
  );
  if (has(options, 'q', 'quiet')) return printed(shown.map(({ id }) => `${id}\n`).join(''));
  if (has(options, 'services')) return printed(shown.map(({ service }) => `${service.name}\n`).join(''));
  const format = optionOf(options, 'format');
  const rows = shown.map((box) => ({
    Name: box.name,
    Names: box.name,
    Image: box.service.image,
    Service: box.service.name,
    Status: statusOf(box, host),
    State: stateOf(box, host),
    Health: host.health.statusOf(box) ?? '',
  }));
  if (format === 'json') return printed(rows.map((row) => `${JSON.stringify(row)}\n`).join(''));
  if (format !== undefined && format !== 'table') return printed(templated(format, rows));
  return printed(
    columns([
      ['NAME', 'IMAGE', 'SERVICE', 'STATUS'],
      ...rows.map((row) => [row.Name, row.Image, row.Service, row.Status]),
    ]),
  );
};

const run: Verb = ({ args, stdin, isShown, isTyped, cwd }, host) => {
  const options = readOptions(args, `${EXEC} name entrypoint v volume p publish l label`);
  const [name = '', ...command] = options.rest;
  const { boxes, missing } = boxesOf([name], host);
  const [box] = boxes;
  if (missing !== undefined || box === undefined) return NO_SERVICE(name);
  const tty = isShown && !has(options, 'T', 'no-TTY', 'no-tty');
  if (tty && !isTyped) return failed('the input device is not a TTY');
  const entry = optionOf(options, 'entrypoint')?.split(' ') ?? box.service.entrypoint?.words ?? [];
  const own = command.length > 0 ? command : (box.service.command?.words ?? []);
  return host.containers.runBeside(box, [...entry, ...own], {
    stdin,
    tty,
    isShown: tty,
    env: variablesIn(options),
    cwd,
  });
};

const nothing: Verb = () => printed();

const byNames =
  (
    past: string,
    act: (boxes: readonly RunningContainer[], host: DockerHost, graceMs: number | null) => void,
  ): Verb =>
  ({ args }, host) => {
    const options = readOptions(args, 't timeout s signal', true);
    const graceS = optionOf(options, 't', 'timeout');
    return each(options.rest, host, past, (boxes) =>
      act(boxes, host, graceS === undefined ? null : 1000 * Number(graceS)),
    );
  };

const VERBS: Readonly<Record<string, Verb>> = {
  exec,
  up,
  down,
  ps,
  run,
  stop: byNames('Stopped', (boxes, { site }, graceMs) => site.stop(boxes, graceMs)),
  start: ({ args }, host) => {
    const { boxes, missing } = boxesOf(args, host);
    if (missing !== undefined) return NO_SERVICE(missing);
    const gone = args.find((name) => boxes.every((box) => box.service.name !== name || box.isRemoved));
    if (gone !== undefined) return failed(`service "${gone}" has no container to start`);
    return each(args, host, 'Started', (there) => host.site.start(there));
  },
  restart: byNames('Started', (boxes, { site }, graceMs) => {
    site.stop(boxes, graceMs);
    site.start(boxes);
  }),
  kill: byNames('Killed', (boxes, { site }) => site.kill(boxes)),
  pause: byNames('Paused', (boxes, { site }) => {
    for (const box of boxes) site.pause(box);
  }),
  unpause: byNames('Unpaused', (boxes, { site }) => {
    for (const box of boxes) site.unpause(box);
  }),
  rm: ({ args }, host) => {
    const options = readOptions(args, '', true);
    const isForced = has(options, 's', 'stop');
    return each(options.rest, host, 'Removed', (boxes) =>
      host.remove(boxes.filter((box) => isForced || !host.site.isRunning(box))),
    );
  },
  logs: ({ args }, host) => {
    const options = readOptions(args, 'n tail since until index', true);
    const { boxes, missing } = boxesOf(options.rest, host);
    return missing === undefined
      ? logsOf(boxes, options, host, !has(options, 'no-log-prefix'))
      : NO_SERVICE(missing);
  },
  scale: ({ args, ...call }, host) =>
    up({ ...call, args: args.flatMap((word) => (word.includes('=') ? ['--scale', word] : [word])) }, host),
  create: nothing,
  build: nothing,
  pull: nothing,
  config: nothing,
  images: nothing,
  top: nothing,
  port: nothing,
  events: nothing,
  version: () => printed('Docker Compose version v2.29.7\n'),
  ls: nothing,
};

/** A file after `-f` that is not there. */
async function missingFile(
  options: readonly (readonly [string, string])[],
  { fs, cwd }: Call,
): Promise<string | null> {
  for (const [name, value] of options) {
    if ((name === 'f' || name === 'file') && !(await fs.exists(fs.resolvePath(cwd, value)))) return value;
  }
  return null;
}

export async function compose(call: Call, host: DockerHost): Promise<Answer> {
  const options = readOptions(
    call.args,
    'f file p project-name profile env-file project-directory ansi parallel progress',
  );
  const [name = '', ...args] = options.rest;
  const verb = Object.hasOwn(VERBS, name) ? VERBS[name] : undefined;
  if (verb === undefined) return failed(`unknown docker command: "compose ${name}"`);
  if (host.site.project === null) return failed('no configuration file provided: not found');
  for (const [option, value] of options.all) if (option === 'profile') host.activate(value);
  host.site.passCommand();
  const file = await missingFile(options.all, call);
  if (file !== null) return failed(`open ${file}: no such file or directory`);
  return verb({ ...call, args }, host);
}
