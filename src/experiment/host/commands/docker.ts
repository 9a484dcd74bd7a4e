/** `docker`: what it does to the containers of the simulation, and what it answers, in its own words. */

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
import { findBox, inspect, logs, noSuchContainer, ps, type Verb } from './containerViews.ts';
import { columns } from './table.ts';
import { removeVolume, volumesOf } from './volumes.ts';

/** Does something to each container, and prints its name; those that are not there are complained of. */
async function each(
  names: readonly string[],
  host: DockerHost,
  act: (boxes: readonly RunningContainer[]) => void,
): Promise<Answer> {
  if (names.length === 0) return failed('"docker" requires at least 1 argument.');
  const boxes = names.map((name) => findBox(host, name));
  act(boxes.filter((box) => box !== undefined));
  return together(
    names.map((name, index) => (boxes[index] === undefined ? noSuchContainer(name) : printed(`${name}\n`))),
  );
}

const EXEC = 'e env u user w workdir detach-keys env-file';

const exec: Verb = async ({ args, stdin, isShown, isTyped }, host) => {
  const options = readOptions(args, EXEC);
  const [name, ...words] = options.rest;
  if (name === undefined || words.length === 0) return failed('"docker exec" requires at least 2 arguments.');
  const tty = has(options, 't', 'tty');
  if (tty && !isTyped) return failed('the input device is not a TTY');
  const box = findBox(host, name);
  if (box === undefined) return noSuchContainer(name);
  return host.containers.runIn(box, words, {
    stdin: has(options, 'i', 'interactive') ? stdin : '',
    tty,
    isShown: isShown && tty,
    isDetached: has(options, 'd', 'detach'),
    env: variablesIn(options),
  });
};

export function variablesIn({ all }: Options): Record<string, string> {
  const given = all.filter(([name]) => name === 'e' || name === 'env').map(([, value]) => value.split('='));
  return Object.fromEntries(given.map(([name, ...value]) => [name!, value.join('=')]));
}

const network: Verb = ({ args: [sub = 'ls', ...args] }, host) => {
  const { rest } = readOptions(args, 'ip alias driver d subnet gateway f format', true);
  if (sub !== 'connect' && sub !== 'disconnect') return printed(sub === 'create' ? `${rest[0] ?? ''}\n` : '');
  const [name = '', container = ''] = rest;
  const known = host.site.networkNames();
  if (!known.includes(name)) return failed(`Error response from daemon: network ${name} not found`);
  const box = findBox(host, container);
  if (box === undefined) return noSuchContainer(container);
  if (box.nodes.length > 0) {
    host.site.do(
      sub === 'connect'
        ? { do: 'rejoin', target: box.nodes }
        : { do: 'isolate', target: box.nodes, forUs: null },
    );
  }
  return printed();
};

const volume: Verb = async ({ args: [sub = 'ls', ...args] }, host) => {
  const { rest } = readOptions(args, 'f filter format d driver', true);
  if (sub === 'ls')
    return printed(columns([['DRIVER', 'VOLUME NAME'], ...volumesOf(host).map((name) => ['local', name])]));
  if (sub === 'rm') return together(rest.map((name) => removeVolume(host, name)));
  return printed(rest.map((name) => `${name}\n`).join(''));
};

/** `docker cp container:/data/dump.rdb .` */
const cp: Verb = async ({ args, run }, host) => {
  const { rest } = readOptions(args, '');
  const paths = rest.map((word) => {
    const [, name, path] = /^([^/.:][^/:]*):(.*)$/.exec(word) ?? [];
    if (name === undefined) return { path: word };
    const box = findBox(host, name);
    return box === undefined ? { missing: name } : { path: host.hostPath(box, path!) };
  });
  const missing = paths.find((each) => 'missing' in each);
  if (missing !== undefined) return noSuchContainer(missing.missing!);
  const [from, to] = paths.map(({ path = '' }) => `'${path}'`);
  const { exitCode } = await run(`cp -r ${from} ${to}`);
  return exitCode === 0
    ? printed()
    : failed(
        `Error response from daemon: Could not find the file ${rest[0]!.replace(/^[^:]*:/, '')} in container ${rest[0]!.replace(/:.*/, '')}`,
      );
};

const RUN = `${EXEC} v volume name network net p publish entrypoint h hostname restart m memory l label mount ip link add-host cpus log-driver pull platform ulimit user`;

const run: Verb = async ({ args, stdin, cwd, isShown, isTyped }, host) => {
  const options = readOptions(args, RUN);
  const [image = '', ...command] = options.rest;
  if (has(options, 't', 'tty') && !isTyped) return failed('the input device is not a TTY');
  const entry = optionOf(options, 'entrypoint');
  const words = entry === undefined ? command : [entry, ...command];
  const volumes = options.all.filter(([name]) => name === 'v' || name === 'volume').map(([, value]) => value);
  const name = optionOf(options, 'network', 'net');
  if (
    name !== undefined &&
    name !== 'host' &&
    name !== 'bridge' &&
    !name.startsWith('container:') &&
    !host.site.networkNames().includes(name)
  ) {
    return failed(`docker: Error response from daemon: network ${name} not found.`, 125);
  }
  const tty = has(options, 't', 'tty');
  return host.containers.runImage(image, words, {
    stdin,
    tty,
    isShown: isShown && tty,
    env: variablesIn(options),
    volumes,
    cwd,
    network: name ?? 'bridge',
    isDetached: has(options, 'd', 'detach'),
  });
};

const stop: Verb = ({ args }, host) => {
  const options = readOptions(args, 't time timeout s signal', true);
  const graceS = optionOf(options, 't', 'time', 'timeout');
  return each(options.rest, host, (boxes) =>
    host.site.stop(boxes, graceS === undefined ? null : 1000 * Number(graceS)),
  );
};

const kill: Verb = ({ args }, host) => {
  const options = readOptions(args, 's signal', true);
  const signal = (optionOf(options, 's', 'signal') ?? 'KILL').replace(/^SIG/, '');
  return each(options.rest, host, (boxes) => {
    if (/^(?:TERM|INT|15|2)$/.test(signal)) host.site.stop(boxes, 60_000);
    else if (/^(?:STOP|19)$/.test(signal)) for (const box of boxes) host.site.pause(box);
    else if (/^(?:CONT|18)$/.test(signal)) for (const box of boxes) host.site.unpause(box);
    else host.site.kill(boxes);
  });
};

const nothing: Verb = () => printed();

const VERBS: Readonly<Record<string, Verb>> = {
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
  start: ({ args }, host) => each(readOptions(args, '', true).rest, host, (boxes) => host.site.start(boxes)),
  restart: ({ args }, host) => {
    const options = readOptions(args, 't time timeout s signal', true);
    return each(options.rest, host, (boxes) => {
      host.site.stop(boxes, null);
      host.site.start(boxes);
    });
  },
  pause: ({ args }, host) =>
    each(args, host, (boxes) => {
      for (const box of boxes) host.site.pause(box);
    }),
  unpause: ({ args }, host) =>
    each(args, host, (boxes) => {
      for (const box of boxes) host.site.unpause(box);
    }),
  rm: ({ args }, host) => {
    const options = readOptions(args, '', true);
    const running = options.rest.find((name) => {
      const box = findBox(host, name);
      return box !== undefined && host.site.isRunning(box);
    });
    if (running !== undefined && !has(options, 'f', 'force')) {
      return failed(
        `Error response from daemon: cannot remove container "/${running}": container is running: stop the container before removing or force remove`,
      );
    }
    return each(options.rest, host, (boxes) => host.remove(boxes));
  },
  container: ({ args: [sub = '', ...args], ...call }, host) =>
    docker({ ...call, args: [sub === 'ls' ? 'ps' : sub, ...args] }, host),
  pull: nothing,
  build: nothing,
  images: nothing,
  image: nothing,
  info: nothing,
  version: () => printed('Docker version 27.3.1, build ce12230\n'),
  stats: nothing,
  top: nothing,
  system: nothing,
  login: nothing,
  update: nothing,
  port: nothing,
  events: nothing,
};

export async function docker(call: Call, host: DockerHost): Promise<Answer> {
  const { rest } = readOptions(call.args, 'c context H host l log-level');
  const [name = '', ...args] = rest;
  const verb = Object.hasOwn(VERBS, name) ? VERBS[name] : undefined;
  if (verb === undefined) return failed(`docker: '${name}' is not a docker command.\nSee 'docker --help'`);
  host.site.passCommand();
  return verb({ ...call, args }, host);
}
