/** Tools that show or change the environment and the system. */
import { mountOf } from '../../containerFiles.ts';
import { refuse, ShellCommandError } from '../common/shellErrors.ts';
import { execResult } from '../execResult.ts';

import { inBusyboxOr, type Tool, type ToolEntry } from '../scriptHost.ts';
import { openssl } from './opensslTool.ts';
import { SERVER_NAME, SERVER_PID } from './signals.ts';
import { onlyShown, withOptions } from './toolCalls.ts';

/**
 * Substitutes variables like gettext's envsubst: only `$NAME` and `${NAME}`, and only those listed in the
 * argument if there is one.
 */
const envsubst = withOptions(({ rest: [format] }, { stdin, exportedEnv }) => {
  const wanted =
    format === undefined ? null : [...format.matchAll(/\$\{?(\w+)\}?/g)].map((match) => match[1]);
  const text = stdin.replace(/\$(?:\{([a-z_]\w*)\}|([a-z_]\w*))/gi, (whole, braced, bare) => {
    const name = braced ?? bare;
    return wanted === null || wanted.includes(name) ? (exportedEnv[name] ?? '') : whole;
  });
  return execResult(text);
});

export const UNPRIVILEGED_UID = 999;

/** Also `whoami`. */
const id = withOptions(({ values, rest }, context, { call }) => {
  const name = rest[0] ?? call.user ?? (call.isRoot ? 'root' : 'redis');
  if (rest.length > 0 && !/^(?:root|redis|valkey)$/.test(name)) refuse('id for another user');
  const number = name === 'root' ? 0 : UNPRIVILEGED_UID;
  const both = `${number}(${name})`;
  if (values.has('n') || context.name === 'whoami') return execResult(`${name}\n`);
  return execResult(values.size === 0 ? `uid=${both} gid=${both} groups=${both}\n` : `${number}\n`);
});

const uname = withOptions(({ values }, _, process) => {
  const { host } = process;
  if (values.has('a')) onlyShown(process, 'uname -a or -r');
  const facts = Object.entries({ s: 'Linux', n: host.container.hostname, m: 'x86_64' });
  return execResult(
    `${facts.flatMap(([name, fact]) => (values.has(name) ? fact : [])).join(' ') || 'Linux'}\n`,
  );
});

/** Always lists a Redis server, because scripts use `ps` to check that one is running. */
const ps = withOptions((_, __, { host }) =>
  execResult(
    `PID   USER     TIME  COMMAND\n    1 root      0:00 ${host.container.call.words.join(' ')}\n    ${SERVER_PID} redis     0:00 redis-server *:6379\n`,
  ),
);

const serverPid = withOptions(({ rest }, { name }) =>
  SERVER_NAME.test(rest.join(' '))
    ? execResult(`${SERVER_PID}\n`)
    : refuse(`${name} for other programs than servers`),
);

/** Files have no owners, so it can only fail. An image may have a missing path outside the mounts. */
const chown = withOptions(async ({ rest }, { cwd, fs }, { host }) => {
  for (const word of rest.slice(1)) {
    const path = fs.resolvePath(cwd, word);
    const mount = mountOf(host.container.files, path);
    if (mount?.readOnly) throw new ShellCommandError(`${word}: Read-only file system`);
    if ((mount || !word.startsWith('/')) && !(await fs.exists(path)))
      throw new ShellCommandError(`${word}: No such file or directory`);
  }
  return execResult();
});

/** Whatever their options, these concern only what a simulation lacks, such as limits and packages. */
const noop: Tool = () => execResult();
const withoutFigures: Tool = (args, { name }, process) => {
  if (!/=|^\d|^unlimited/.test(args.at(-1) ?? '')) onlyShown(process, name);
  return execResult();
};

export const SYSTEM_TOOLS: readonly ToolEntry[] = [
  ['id', id],
  ['whoami', id],
  ['openssl', openssl],
  ['nproc', withOptions(() => execResult('1\n'))],
  ['uname', uname],
  ['chown', chown],
  ['chgrp', chown],
  ...['sync', 'logger', 'setcap', 'clear'].map((name): ToolEntry => [name, withOptions(() => execResult())]),
  ...['ulimit', 'sysctl', 'df'].map((name): ToolEntry => [name, withoutFigures]),
  ['envsubst', envsubst, ({ installed }) => /gettext/.test(installed)],
  ['apt-get', noop, ({ isAlpine }) => !isAlpine],
  ['apt', noop, ({ isAlpine }) => !isAlpine],
  ['apk', noop, ({ isAlpine }) => isAlpine],
  ['ps', ps, inBusyboxOr(/procps|busybox/)],
  ['pidof', serverPid],
  ['pgrep', serverPid, inBusyboxOr(/procps|busybox/)],
  ['free', withoutFigures, inBusyboxOr(/procps|busybox/)],
];
