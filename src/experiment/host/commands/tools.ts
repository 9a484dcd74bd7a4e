/** Tools that a host and a container have alike. */
import { posix } from 'node:path';
import { unixUs } from '../../../../models/calendar.ts';
import { nodeAt } from '../../../simulation/run/addresses.ts';
import { seconds } from '../containers/site.ts';
import type { DockerHost } from '../dockerHost.ts';
import { type Answer, type Command, failed, has, optionOf, printed, readOptions } from '../shell/call.ts';

const UNITS_S: Readonly<Record<string, number>> = { '': 1, s: 1, m: 60, h: 3600, d: 86_400 };
/** A rehearsal that takes longer than so much simulated time goes nowhere. */
const LONGEST_S = 3 * 3600;

export function secondsOf(time: string): number {
  if (/^inf/.test(time)) return Number.POSITIVE_INFINITY;
  const [, amount = '0', unit = ''] = /^([\d.]+)([smhd]?)$/.exec(time) ?? [];
  return Number(amount) * UNITS_S[unit]!;
}

export const sleep =
  (host: DockerHost): Command =>
  ({ args }) => {
    const wanted = args.reduce((sum, time) => sum + secondsOf(time), 0);
    host.site.pass(seconds(Math.min(wanted, Math.max(0, LONGEST_S - host.site.nowMs / 1000))));
    return printed();
  };

/** What the host's clock shows at an instant, in ms since 1970. */
export function clockMs({ site: { play } }: DockerHost, atMs: number): number {
  const { machines } = play.cluster.world.state;
  return unixUs(play.zeroUs + atMs * 1000 + machines[0]!.clockOffsetUs) / 1000;
}

export const date =
  (host: DockerHost): Command =>
  ({ args, original }) => {
    const nowMs = clockMs(host, host.site.nowMs);
    // The shell's own knows no fractions.
    const words = args.map((word) =>
      word
        .replace(/%3N/g, String(Math.floor(nowMs % 1000)).padStart(3, '0'))
        .replace(/%N/g, `${String(Math.floor(nowMs % 1000)).padStart(3, '0')}000000`),
    );
    return args.some((word) => /^(?:-d|--date)/.test(word))
      ? original(words)
      : original(['-d', `@${Math.floor(nowMs / 1000)}`, ...words]);
  };

/** Who reads what ping prints ends it. */
export const ping =
  (host: DockerHost, from: () => string | undefined): Command =>
  ({ args }) => {
    const options = readOptions(args, 'c i W w s', true);
    const [name = ''] = options.rest;
    const { cluster } = host.site.play;
    const beside = from() ?? host.site.deployment.redis[0]!.name;
    const address = cluster.world.state.names.get(name) ?? name;
    const node = nodeAt(cluster, { host: name, port: 0 }, beside);
    const isThere = node !== undefined && host.site.isUp(node);
    const box = host.site.boxes.find((each) => each.service.name === name || each.name === name);
    host.site.pass(seconds(Math.min(Number(optionOf(options, 'c') ?? 3), 10)));
    if (!isThere && (box === undefined || !host.site.isRunning(box)))
      return failed(`ping: bad address '${name}'`);
    return printed(
      `PING ${name} (${address}): 56 data bytes\n64 bytes from ${address}: seq=0 ttl=64 time=0.094 ms\n`,
    );
  };

interface Packed {
  readonly path: string;
  readonly text: string;
}

const HEAD = 'archive\n';

/** `tar czf archive.tar.gz files`, `tar xzf archive.tar.gz -C folder`, `tar tzf archive.tar.gz`: texts in a text. */
export const tar: Command = async ({ args, cwd, fs, stdin }): Promise<Answer> => {
  const words = args[0] !== undefined && !args[0].startsWith('-') ? [`-${args[0]}`, ...args.slice(1)] : args;
  const options = readOptions(words, 'f file C directory exclude strip-components', true);
  const folder = fs.resolvePath(cwd, optionOf(options, 'C', 'directory') ?? '.');
  const name = optionOf(options, 'f', 'file') ?? '-';
  const archive = fs.resolvePath(cwd, name);
  if (has(options, 'c', 'create')) {
    const packed: Packed[] = [];
    const missing: string[] = [];
    const add = async (path: string): Promise<void> => {
      const full = fs.resolvePath(folder, path);
      if (!(await fs.exists(full))) missing.push(path);
      else if ((await fs.stat(full)).isDirectory) {
        for (const each of await fs.readdir(full)) await add(posix.join(path, each));
      } else if (full !== archive)
        packed.push({ path: path.replace(/^\/+/, ''), text: await fs.readFile(full) });
    };
    for (const path of options.rest) await add(path);
    const text = HEAD + JSON.stringify(packed);
    if (name !== '-') await fs.writeFile(archive, text);
    return {
      stdout: name === '-' ? text : '',
      stderr:
        missing.map((path) => `tar: ${path}: No such file or directory\n`).join('') +
        (missing.length > 0 ? 'tar: error exit delayed from previous errors\n' : ''),
      exitCode: missing.length > 0 ? 1 : 0,
    };
  }
  if (name !== '-' && !(await fs.exists(archive)))
    return failed(`tar: can't open '${name}': No such file or directory`);
  const text = name === '-' ? stdin : await fs.readFile(archive);
  if (!text.startsWith(HEAD)) return failed('tar: invalid tar magic');
  const packed = JSON.parse(text.slice(HEAD.length)) as Packed[];
  if (has(options, 't', 'list')) return printed(packed.map(({ path }) => `${path}\n`).join(''));
  for (const each of packed) {
    const path = fs.resolvePath(folder, each.path);
    await fs.mkdir(posix.dirname(path), { recursive: true });
    await fs.writeFile(path, each.text);
  }
  return printed();
};
