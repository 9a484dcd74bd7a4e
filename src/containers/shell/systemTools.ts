/** Standard Debian and BusyBox tools that the in-memory shell lacks or whose options it does not support. */
import type { CommandContext, ExecResult } from 'just-bash/browser';
import { scriptCommand, scriptQuote } from '../../util/text/shellCommand.ts';
import type { Container } from '../container.ts';

type Tool = (
  args: readonly string[],
  context: CommandContext,
  container: Container,
) => ExecResult | Promise<ExecResult>;

/** Whether a container has a command, judged from its base image and installed packages. */
type IsAvailable = (container: Container) => boolean;

function output(stdout = '', exitCode = 0): ExecResult {
  return { stdout, stderr: '', exitCode };
}

const always: IsAvailable = () => true;
const inBusybox =
  (packages: RegExp): IsAvailable =>
  ({ isAlpine, installed }) =>
    isAlpine || packages.test(installed);

function isOption(word: string): boolean {
  return /^-[A-Za-z]/.test(word);
}

/**
 * Drops the options that the shell's `cp` lacks. Files have no owners or timestamps here, so there is nothing
 * to preserve.
 */
const cp: Tool = (args, context) =>
  context.origCommand!(
    args
      .filter((word) => !/^--(?:force|preserve|no-|update|archive)/.test(word))
      .map((word) => (isOption(word) ? word.replace(/a/g, 'R').replace(/[^RrnpvH-]/g, '') : word))
      .filter((word) => word !== '-'),
  );

const mkdir: Tool = (args, context) =>
  context.origCommand!(
    args.filter(
      (word, index) => !/^(?:-m|--mode)/.test(word) && !/^(?:-m|--mode)$/.test(args[index - 1] ?? ''),
    ),
  );

/** Handles `install -d folder` and `install -m 644 source target`. */
const install: Tool = (args, { cwd, exec }) => {
  const paths = args.filter(
    (word, index) => !word.startsWith('-') && !/^-[A-Za-z]*[mog]$/.test(args[index - 1] ?? ''),
  );
  const isFolder = args.some((word) => /^-[a-z]*d/.test(word));
  const command = [isFolder ? 'mkdir' : 'cp', ...(isFolder ? ['-p'] : []), ...paths];
  return exec!(scriptCommand(command), { cwd });
};

const xargs: Tool = (args, context) =>
  context.origCommand!(
    args.flatMap((word) => /^(-[nLP])(\d+)$/.exec(word)?.slice(1) ?? (word === '-r' ? [] : [word])),
  );

/**
 * `find -user` and `find -group` return nothing, because emulated files have no owners. Image entry points
 * use them to look for files that their user does not own.
 */
const find: Tool = (args, context) =>
  args.some((word) => /^-(?:user|group|uid|gid)$/.test(word)) ? output() : context.origCommand!([...args]);

const mktemp: Tool = async (args, { cwd, exec, fs }) => {
  const template = args.find((word) => !word.startsWith('-')) ?? '/tmp/tmp.XXXXXX';
  const isFolder = args.some((word) => /^-[a-z]*d/.test(word));
  for (let number = 1; ; number++) {
    const path = fs.resolvePath(cwd, template.replace(/X+$/, String(number).padStart(6, '0')));
    if (await fs.exists(path)) continue;
    await exec!(`${isFolder ? 'mkdir' : 'touch'} ${scriptQuote(path)}`, { cwd });
    return output(`${path}\n`);
  }
};

const ip: Tool = (args, _, { address }) =>
  output(
    args.some((word) => /^r/.test(word))
      ? `default via ${address.replace(/\d+$/, '1')} dev eth0\n`
      : `2: eth0@if3: <BROADCAST,MULTICAST,UP,LOWER_UP,M-DOWN> mtu 1500 qdisc noqueue state UP\n    inet ${address}/16 brd 172.18.255.255 scope global eth0\n`,
  );

const ifconfig: Tool = (_, __, { isAlpine, address }) =>
  output(
    `eth0      Link encap:Ethernet\n          ${isAlpine ? `inet addr:${address}  Bcast:` : `inet ${address}  broadcast `}172.18.255.255\n`,
  );

/** Always lists a Redis server, because scripts use `ps` to check that one is running. */
const ps: Tool = (_, __, { call }) =>
  output(
    `PID   USER     TIME  COMMAND\n    1 root      0:00 ${call.words.join(' ')}\n    7 redis     0:00 redis-server *:6379\n`,
  );

const noop: Tool = () => output();

export const TOOLS: readonly (readonly [string, Tool, IsAvailable])[] = [
  ['cp', cp, always],
  ['mkdir', mkdir, always],
  ['install', install, always],
  ['xargs', xargs, always],
  ['find', find, always],
  ['mktemp', mktemp, always],
  ['realpath', (args, { cwd, exec }) => exec!(scriptCommand(['readlink', '-f', ...args]), { cwd }), always],
  ['nproc', () => output('1\n'), always],
  ['df', noop, always],
  ['kill', noop, always],
  ['jobs', noop, always],
  ['apt-get', noop, ({ isAlpine }) => !isAlpine],
  ['apt', noop, ({ isAlpine }) => !isAlpine],
  ['apk', noop, ({ isAlpine }) => isAlpine],
  ['ps', ps, inBusybox(/procps|busybox/)],
  ['pidof', () => output('7\n'), inBusybox(/procps|busybox|sysvinit/)],
  ['pgrep', () => output('7\n'), inBusybox(/procps|busybox/)],
  ['killall', noop, inBusybox(/psmisc|busybox/)],
  ['free', noop, inBusybox(/procps|busybox/)],
  ['ip', ip, inBusybox(/iproute/)],
  ['ifconfig', ifconfig, inBusybox(/net-tools/)],
];
