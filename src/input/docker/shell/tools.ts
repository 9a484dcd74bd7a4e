/** Standard tools whose options the in-memory shell does not know, or that it lacks: those of Debian's images, and busybox's. */
import type { CommandContext, ExecResult } from 'just-bash/browser';
import { quoted } from '../../../util/text/shellCommand.ts';
import type { Container } from '../container.ts';

type Tool = (
  args: readonly string[],
  context: CommandContext,
  container: Container,
) => ExecResult | Promise<ExecResult>;

/** Whether a container has a command: by what its image is, and what is installed. */
type Has = (container: Container) => boolean;

function printed(stdout = '', exitCode = 0): ExecResult {
  return { stdout, stderr: '', exitCode };
}

const always: Has = () => true;
const inBusybox =
  (packages: RegExp): Has =>
  ({ isAlpine, installed }) =>
    isAlpine || packages.test(installed);

function isOption(word: string): boolean {
  return /^-[A-Za-z]/.test(word);
}

/** Files have neither owners nor times here: what keeps them says nothing. */
const cp: Tool = (args, context) =>
  context.origCommand!(
    args
      .filter((word) => !/^--(?:force|preserve|no-|update|archive)/.test(word))
      .map((word) => (isOption(word) ? word.replace(/a/g, 'R').replace(/[^RrnpvH-]/g, '') : word))
      .filter((word) => word !== '-'),
  );

const mkdir: Tool = (args, context) =>
  context.origCommand!(
    args.filter((word, at) => !/^(?:-m|--mode)/.test(word) && !/^(?:-m|--mode)$/.test(args[at - 1] ?? '')),
  );

/** `install -d folder`, `install -m 644 file file` */
const install: Tool = (args, { cwd, exec }) => {
  const paths = args.filter(
    (word, at) => !word.startsWith('-') && !/^-[A-Za-z]*[mog]$/.test(args[at - 1] ?? ''),
  );
  const isFolder = args.some((word) => /^-[a-z]*d/.test(word));
  const command = [isFolder ? 'mkdir' : 'cp', ...(isFolder ? ['-p'] : []), ...paths];
  return exec!(command.map(quoted).join(' '), { cwd });
};

const xargs: Tool = (args, context) =>
  context.origCommand!(
    args.flatMap((word) => /^(-[nLP])(\d+)$/.exec(word)?.slice(1) ?? (word === '-r' ? [] : [word])),
  );

/** The entry points of the images look for files that do not belong to their user. */
const find: Tool = (args, context) =>
  args.some((word) => /^-(?:user|group|uid|gid)$/.test(word)) ? printed() : context.origCommand!([...args]);

const mktemp: Tool = async (args, { cwd, exec, fs }) => {
  const template = args.find((word) => !word.startsWith('-')) ?? '/tmp/tmp.XXXXXX';
  const isFolder = args.some((word) => /^-[a-z]*d/.test(word));
  for (let number = 1; ; number++) {
    const path = fs.resolvePath(cwd, template.replace(/X+$/, String(number).padStart(6, '0')));
    if (await fs.exists(path)) continue;
    await exec!(`${isFolder ? 'mkdir' : 'touch'} ${quoted(path)}`, { cwd });
    return printed(`${path}\n`);
  }
};

const ip: Tool = (args, _, { address }) =>
  printed(
    args.some((word) => /^r/.test(word))
      ? `default via ${address.replace(/\d+$/, '1')} dev eth0\n`
      : `2: eth0@if3: <BROADCAST,MULTICAST,UP,LOWER_UP,M-DOWN> mtu 1500 qdisc noqueue state UP\n    inet ${address}/16 brd 172.18.255.255 scope global eth0\n`,
  );

const ifconfig: Tool = (_, __, { isAlpine, address }) =>
  printed(
    `eth0      Link encap:Ethernet\n          ${isAlpine ? `inet addr:${address}  Bcast:` : `inet ${address}  broadcast `}172.18.255.255\n`,
  );

/** Who asks, asks whether a server runs. */
const ps: Tool = (_, __, { call }) =>
  printed(
    `PID   USER     TIME  COMMAND\n    1 root      0:00 ${call.words.join(' ')}\n    7 redis     0:00 redis-server *:6379\n`,
  );

const nothing: Tool = () => printed();

export const TOOLS: readonly (readonly [string, Tool, Has])[] = [
  ['cp', cp, always],
  ['mkdir', mkdir, always],
  ['install', install, always],
  ['xargs', xargs, always],
  ['find', find, always],
  ['mktemp', mktemp, always],
  [
    'realpath',
    (args, { cwd, exec }) => exec!(['readlink', '-f', ...args].map(quoted).join(' '), { cwd }),
    always,
  ],
  ['nproc', () => printed('1\n'), always],
  ['df', nothing, always],
  ['kill', nothing, always],
  ['jobs', nothing, always],
  ['apt-get', nothing, ({ isAlpine }) => !isAlpine],
  ['apt', nothing, ({ isAlpine }) => !isAlpine],
  ['apk', nothing, ({ isAlpine }) => isAlpine],
  ['ps', ps, inBusybox(/procps|busybox/)],
  ['pidof', () => printed('7\n'), inBusybox(/procps|busybox|sysvinit/)],
  ['pgrep', () => printed('7\n'), inBusybox(/procps|busybox/)],
  ['killall', nothing, inBusybox(/psmisc|busybox/)],
  ['free', nothing, inBusybox(/procps|busybox/)],
  ['ip', ip, inBusybox(/iproute/)],
  ['ifconfig', ifconfig, inBusybox(/net-tools/)],
];
