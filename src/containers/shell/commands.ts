/**
 * Commands for container scripts that the in-memory shell lacks or implements differently, such as DNS
 * lookups and envsubst.
 */

import type { CommandContext, ExecResult } from 'just-bash/browser';
import { REDIS_PORT } from '../../../models/network/ports.ts';
import { decodeVerbatim } from '../../util/parsing/decodeText.ts';
import type { Container, ReplicaofCommand } from '../container.ts';
import { checkReplaceable } from '../containerFiles.ts';
import { TOOLS } from './systemTools.ts';

type CommandHandler = (
  args: readonly string[],
  context: CommandContext,
  container: Container,
) => ExecResult | Promise<ExecResult>;

export function execResult(stdout = '', exitCode = 0, stderr = ''): ExecResult {
  return { stdout, stderr, exitCode };
}

function inputOf(context: CommandContext): string {
  return decodeVerbatim(Uint8Array.from(String(context.stdin ?? ''), (letter) => letter.charCodeAt(0)));
}

/**
 * Substitutes variables like gettext's envsubst: only `$NAME` and `${NAME}`, and only those listed in the
 * argument if there is one.
 */
export const envsubst: CommandHandler = ([format], context) => {
  const wanted =
    format === undefined ? null : [...format.matchAll(/\$\{?(\w+)\}?/g)].map((match) => match[1]);
  const text = inputOf(context).replace(/\$(?:\{(\w+)\}|([A-Za-z_]\w*))/g, (whole, braced, bare) => {
    const name = braced ?? bare;
    return wanted === null || wanted.includes(name) ? (context.exportedEnv?.[name] ?? '') : whole;
  });
  return execResult(text);
};

/**
 * Parses redis-cli arguments such as `-h r2 -p 6380 replicaof r1 6379`. Null if the command is not REPLICAOF.
 */
export function parseReplicaofCommand(args: readonly string[]): ReplicaofCommand | null {
  const index = args.findIndex((word) => /^(?:replicaof|slaveof)$/i.test(word));
  if (index === -1) return null;
  const option = (name: string) => args[args.indexOf(name) + 1] ?? '';
  const [host = '', port = ''] = args.slice(index + 1);
  return {
    host: args.includes('-h') ? option('-h') : '',
    port: args.includes('-p') ? Number(option('-p')) : REDIS_PORT,
    master: /^no$/i.test(host) ? null : { host, port: Number(port) },
  };
}

/** Resolves a hostname to all its addresses; a service with several containers has one for each. */
function addressesOf(name: string, { placement, hosts, hostname, address }: Container): readonly string[] {
  if (name === hostname || name === 'localhost') return [name === hostname ? address : '127.0.0.1'];
  const extra = placement.extraHosts.get(name);
  if (extra !== undefined) return [extra];
  return /^\d+(\.\d+){3}$/.test(name) ? [name] : (hosts.get(name) ?? []);
}

function firstOperand(args: readonly string[]): string {
  return args.filter((word) => !/^[-+@]/.test(word))[0] ?? '';
}

/**
 * Reverse DNS lookup as Docker answers it, such as `project-redis-1.project_default`. Null for an unknown
 * address.
 */
function reverseLookup(address: string, { hosts, fullName, address: ownAddress }: Container): string | null {
  if (address === ownAddress) return fullName;
  return [...hosts].find(([, known]) => known.includes(address))?.[0] ?? null;
}

const nslookup: CommandHandler = (args, _, container) => {
  const name = firstOperand(args);
  if (/^\d+(\.\d+){3}$/.test(name)) {
    const reverse = `${name.split('.').reverse().join('.')}.in-addr.arpa`;
    const known = reverseLookup(name, container);
    return known === null
      ? execResult('', 1, `** server can't find ${reverse}: NXDOMAIN\n`)
      : execResult(`Server:\t\t127.0.0.11\nAddress:\t127.0.0.11:53\n\n${reverse}\tname = ${known}\n\n`);
  }
  const addresses = addressesOf(name, container);
  const found = addresses.map((address) => `Name:\t${name}\nAddress: ${address}\n`).join('');
  return found === ''
    ? execResult('', 1, `** server can't find ${name}: NXDOMAIN\n`)
    : execResult(`Server:\t\t127.0.0.11\nAddress:\t127.0.0.11#53\n\nNon-authoritative answer:\n${found}\n`);
};

const getent: CommandHandler = ([database, ...names], _, container) => {
  if (database !== 'hosts' && database !== 'ahosts' && database !== 'ahostsv4') return execResult('', 2);
  const name = firstOperand(names);
  const addresses = addressesOf(name, container);
  const kind = database === 'hosts' ? '' : 'STREAM ';
  const lines = addresses.map((address) => `${address.padEnd(15)} ${kind}${name}\n`);
  return execResult(lines.join(''), lines.length === 0 ? 2 : 0);
};

const dig: CommandHandler = (args, _, container) => {
  const addresses = addressesOf(firstOperand(args.filter((word) => !/^(A|AAAA|IN)$/.test(word))), container);
  return execResult(addresses.map((address) => `${address}\n`).join(''));
};

const ping: CommandHandler = (args, _, container) => {
  const name = args.filter((word) => !/^-|^\d+$/.test(word))[0] ?? '';
  const [address] = addressesOf(name, container);
  return address === undefined
    ? execResult('', 1, `ping: bad address '${name}'\n`)
    : execResult(
        `PING ${name} (${address}): 56 data bytes\n64 bytes from ${address}: seq=0 ttl=64 time=0.1 ms\n`,
      );
};

const hostname: CommandHandler = ([option], _, container) =>
  execResult(`${/^-[iI]$/.test(option ?? '') ? container.address : container.hostname}\n`);

const id: CommandHandler = ([option]) =>
  execResult(
    option === undefined ? 'uid=0(root) gid=0(root) groups=0(root)\n' : /n/.test(option) ? 'root\n' : '0\n',
  );

/** `sed -i` writes a new file and renames it, so it fails on a single-file mount. */
const sed: CommandHandler = async (args, context, container) => {
  const inPlace = args.some((word) => /^-[a-zA-Z]*i|^--in-place/.test(word));
  for (const word of inPlace ? args : []) {
    const path = context.fs.resolvePath(context.cwd, word);
    if (!container.files.mounts.some(({ target }) => target === path)) continue;
    try {
      checkReplaceable(container.files, path);
    } catch {
      return container.isAlpine
        ? execResult('', 1, `sed: can't move '${word}XXXXXX' to '${word}': Resource busy\n`)
        : execResult('', 4, `sed: cannot rename ${word}: Device or resource busy\n`);
    }
  }
  return context.origCommand!([...args]);
};

const noop: CommandHandler = () => execResult();

/** Whether a container has a command, judged from its base image and its RUN steps. */
type IsAvailable = (container: Container) => boolean;

const always: IsAvailable = () => true;
export const hasNetworkTools: IsAvailable = ({ isAlpine, installed }) =>
  isAlpine || /dnsutils|bind-tools|busybox|iputils|netcat|nmap-ncat/.test(installed);

export const COMMANDS: readonly (readonly [string, CommandHandler, IsAvailable])[] = [
  ...TOOLS,
  ['getent', getent, always],
  ['hostname', hostname, always],
  ['id', id, always],
  ['sed', sed, always],
  ['uname', () => execResult('Linux\n'), always],
  ['nslookup', nslookup, hasNetworkTools],
  ['ping', ping, hasNetworkTools],
  ['dig', dig, ({ installed }) => /dnsutils|bind-tools|bind9/.test(installed)],
  ['envsubst', envsubst, ({ installed }) => /gettext/.test(installed)],
  ...['chown', 'chgrp', 'trap', 'umask', 'ulimit', 'sysctl', 'sync', 'logger', 'setcap'].map(
    (name) => [name, noop, always] as const,
  ),
];
