/**
 * Emulates the programs that can precede a server in a container's command (entry points, shells, wrappers).
 * Each resolves to the next command.
 */

import { posix } from 'node:path';
import { productName } from '../../../models/serverTraits.ts';
import { SIMULATED_VERSION } from '../../domain/deployment/versions/serverVersion.ts';
import { traitsOf } from '../../domain/deployment/versions/versions.ts';
import type { ParsedOptions } from '../../util/parsing/commandOptions.ts';
import { scriptCommand } from '../../util/text/shellCommand.ts';
import type { Container, Invocation, StartFailure } from './container.ts';
import { entryOf, FileError, readFile } from './containerFiles.ts';
import { runBitnamiScript } from './images/bitnami/bitnamiImage.ts';
import { DEFAULT_PATH } from './images/image.ts';
import { runOfficialEntryPoint } from './images/officialEntryPoint.ts';
import { CR_LINE_ENDS, encodingOfScript, isLineEnd } from './scriptEncoding.ts';
import { readOptions } from './shell/common/optionTable.ts';
import { NotSimulated } from './shell/common/shellErrors.ts';
import { supervisordScript } from './supervisord.ts';

/** The result of resolving an invocation: start a server, run a script, fail, or invoke another program. */
export type InvocationStep =
  | { readonly do: 'serve'; readonly call: Invocation }
  | {
      readonly do: 'script';
      readonly shell: string;
      readonly text: string;
      readonly name: string;
      /** Set for the text of `sh -c`. */
      readonly isInline?: true;
      readonly call: Invocation;
    }
  | {
      readonly do: 'fail';
      readonly failure: StartFailure;
      /** The invocation of a program that is not emulated. */
      readonly call?: Invocation;
      /** The script that cannot be opened or executed, as the command names it. */
      readonly path?: string;
      /** The status that a calling shell sees, if it is not the failure's. */
      readonly statusInShell?: number;
    }
  | { readonly do: 'call'; readonly call: Invocation };

type ProgramHandler = (call: Invocation, container: Container) => InvocationStep;

const SERVERS = ['redis-server', 'valkey-server', 'redis-sentinel', 'valkey-sentinel', 'keydb-server'];
export const SHELLS = ['sh', 'bash', 'ash', 'dash'];

export function baseName(path: string): string {
  return posix.basename(path);
}

function invoke(call: Invocation, words: readonly string[]): InvocationStep {
  return { do: 'call', call: { ...call, words } };
}

type FailedStep = Extract<InvocationStep, { do: 'fail' }>;

function exitStep(status: number, message: string): FailedStep {
  return { do: 'fail', failure: { why: 'ended', status, message } };
}

function otherProgramStep(program: string, call: Invocation): FailedStep {
  return { do: 'fail', failure: { why: 'other-program', program }, call };
}

/** Leaves a command to the shell's tool of that name. */
function inShell(call: Invocation): InvocationStep {
  const name = baseName(call.words[0]!);
  const text = scriptCommand([name, ...call.words.slice(1)]);
  return { do: 'script', shell: 'sh', text, name, call: { ...call, words: [] } };
}

/** With an option that is not implemented, the command goes to the shell, which refuses it. */
function withOptions(run: (options: ParsedOptions, call: Invocation) => InvocationStep): ProgramHandler {
  return (call) => {
    try {
      return run(readOptions(baseName(call.words[0]!), call.words.slice(1)), call);
    } catch (error) {
      if (error instanceof NotSimulated) return inShell(call);
      throw error;
    }
  };
}

/** A program that runs the command after its own options and `operands`. */
const wrapper = (operands = 0): ProgramHandler =>
  withOptions(({ values, rest }, call) =>
    invoke(
      asUser(call, values.get('reuid') ?? values.get('userspec') ?? values.get('u')),
      rest.slice(operands),
    ),
  );

function asUser(call: Invocation, userAndGroup = 'root'): Invocation {
  const [user = ''] = userAndGroup.split(':');
  return /^(?:root|0)$/.test(user) ? call : { ...call, user };
}

const print = (call: Invocation, text: string): InvocationStep => inShell({ ...call, words: ['echo', text] });

/** `env [-i] [-u NAME] NAME=value ... program` */
const env = withOptions(({ values, all, rest }, call) => {
  const environment = new Map(values.has('i') ? [] : call.environment);
  for (const [, name] of all) environment.delete(name);
  let index = 0;
  for (; /^[A-Za-z_]\w*=/.test(rest[index] ?? ''); index++) {
    const [name, ...value] = rest[index]!.split('=');
    environment.set(name!, value.join('='));
  }
  return invoke({ ...call, environment }, rest.slice(index));
});

/** Runs Redis Stack as a plain server without its modules. */
const stackServer: ProgramHandler = (call, container) => {
  const args = call.words.slice(1);
  const file = entryOf(container.files, '/redis-stack.conf') === null ? [] : ['/redis-stack.conf'];
  const extra = call.environment.get('REDIS_ARGS')?.split(/\s+/).filter(Boolean) ?? [];
  const words = args.length > 0 ? args : [...file, ...extra];
  return invoke(call, ['redis-server', ...words, '--protected-mode', 'no']);
};

const serve: ProgramHandler = (call, { placement }) => {
  if (!/^(?:-v|--version)$/.test(call.words[1] ?? '')) return { do: 'serve', call };
  const server = placement.version ?? SIMULATED_VERSION;
  return print(
    call,
    `${productName(server)} server v=${traitsOf(server).release} sha=00000000:0 malloc=jemalloc bits=64 build=0`,
  );
};

/** Whether a shell reads its script from standard input: with `-s`, or without a file argument. */
function readsScriptFromStdin(args: readonly string[]): boolean {
  const options = args.slice(0, args.findIndex((word) => !/^[-+]./.test(word)) >>> 0);
  const letters = options.filter((word) => /^-[a-z]+$/.test(word)).join('');
  return !letters.includes('c') && (letters.includes('s') || options.length === args.length);
}

/** Joins `-o pipefail` among a shell's leading options into one word. */
function withJoinedOptions(args: readonly string[]): readonly string[] {
  const [first = '', second, ...rest] = args;
  if (!/^[-+]./.test(first)) return args;
  return /^-[a-z]*o$/.test(first) && second !== undefined
    ? [`${first} ${second}`, ...withJoinedOptions(rest)]
    : [first, ...withJoinedOptions(args.slice(1))];
}

/** The `set` commands that have the effect of a shell's option, such as `-ec` or `-uo pipefail`. */
function setCommandsOf(option: string): string[] {
  const [, letters = '', name] = /^-([a-z]+)(?: (\w+))?$/.exec(option) ?? [];
  const flags = letters.replace(/[^aeuxf]/g, '');
  return [...(flags === '' ? [] : [`set -${flags}\n`]), ...(name === undefined ? [] : [`set -o ${name}\n`])];
}

/** Runs `sh -c text name args`, `sh file args`, or a script from standard input. */
const shell: ProgramHandler = (call, container) => {
  const [name, ...words] = call.words as [string, ...string[]];
  const rest = withJoinedOptions(words);
  const firstOperand = rest.findIndex((word) => !word.startsWith('-') && !word.startsWith('+'));
  const options = firstOperand === -1 ? rest : rest.slice(0, firstOperand);
  const [first, ...args] = firstOperand === -1 ? [] : rest.slice(firstOperand);
  const setCommands = options.flatMap(setCommandsOf);
  const shellName = baseName(name);
  if (options.some((word) => /^-[a-z]*c/.test(word))) {
    const text = [...setCommands, first ?? ''].join('');
    return {
      do: 'script',
      shell: shellName,
      text,
      name: args[0] ?? name,
      isInline: true,
      call: { ...call, words: args.slice(1) },
    };
  }
  if (readsScriptFromStdin(rest)) {
    const text = setCommands.join('') + call.input;
    return {
      do: 'script',
      shell: shellName,
      text,
      name,
      call: { ...call, words: rest.slice(options.length) },
    };
  }
  const file = first ?? '';
  const localPath = posix.resolve(call.folder, file);
  // Only bash searches PATH for a script that is not in the working folder.
  const isLocal = shellName !== 'bash' || entryOf(container.files, localPath) !== null;
  const path = isLocal ? localPath : (findExecutable(container, file, call) ?? localPath);
  try {
    const { text } = readFile(container.files, path);
    return {
      do: 'script',
      shell: shellName,
      text: setCommands.join('') + text,
      name: file,
      call: { ...call, words: args },
    };
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    const isFolder = error.code === 'EISDIR';
    const why = isFolder ? 'Is a directory' : 'No such file or directory';
    const step = {
      ...exitStep(isFolder ? 126 : 2, `${shellName}: can't open '${file}': ${why}`),
      path: file,
    };
    return shellName === 'bash' && !isFolder ? { ...step, statusInShell: 127 } : step;
  }
};

/** `gosu redis program` */
const switchUser: ProgramHandler = (call, container) => wrapper(1)(asUser(call, call.words[1]), container);

/** A server is taken to outlive its time limit. Any other program gets the shell's `timeout`. */
const timeout: ProgramHandler = (call, container) =>
  call.words.some((word) => SERVERS.includes(baseName(word))) ? wrapper(1)(call, container) : inShell(call);

/** `su redis -c "redis-server ..."`, `su -s /bin/sh -c ... redis` */
const su: ProgramHandler = (call) => {
  const index = call.words.indexOf('-c');
  return invoke(call, ['sh', '-c', call.words[index + 1] ?? '']);
};

/**
 * The emulator's own program `bitnami`, which the scripts of an emulated Bitnami image call to do their work.
 */
const bitnamiScript: ProgramHandler = (call, container) => {
  const result = runBitnamiScript(call, container);
  return 'why' in result ? { do: 'fail', failure: result } : { do: 'call', call: result };
};

const supervisor: ProgramHandler = (call, container) => {
  const text = supervisordScript(call, container);
  if (text === null) return exitStep(2, 'Error: could not find config file');
  return { do: 'script', shell: 'sh', text, name: 'supervisord', call: { ...call, words: [] } };
};

const PROGRAMS: ReadonlyMap<string, ProgramHandler> = new Map<string, ProgramHandler>([
  ...SERVERS.map((name) => [name, serve] as const),
  ...SHELLS.map((name) => [name, shell] as const),
  [
    'docker-entrypoint.sh',
    (call, container) => ({ do: 'call', call: runOfficialEntryPoint(call, container) }),
  ],
  ['redis-stack-server', stackServer],
  ['bitnami', bitnamiScript],
  ['supervisord', supervisor],
  ['env', env],
  ['exec', wrapper()],
  ['gosu', switchUser],
  ['su-exec', switchUser],
  ['chroot', wrapper(1)],
  ['su', su],
  ['runuser', su],
  ['sudo', wrapper()],
  ['setpriv', wrapper()],
  ['nohup', wrapper()],
  ['nice', wrapper()],
  ['ionice', wrapper()],
  ['stdbuf', wrapper()],
  ['setsid', wrapper()],
  ['time', wrapper()],
  ['timeout', timeout],
  ['numactl', wrapper()],
  ['taskset', wrapper(1)],
  ['tini', wrapper()],
  ['dumb-init', wrapper()],
  ['catatonit', wrapper()],
]);

/** The emulated programs that scripts can call too. `exec` and `time` are left to the shell. */
export const PROGRAM_NAMES: readonly string[] = [...PROGRAMS.keys()].filter(
  (name) => name !== 'exec' && name !== 'time',
);

/**
 * Resolves a program name to a file in the container, using the working folder or PATH. Null if there is
 * none.
 */
export function findExecutable(
  { files }: Container,
  name: string,
  { environment, folder }: Pick<Invocation, 'environment' | 'folder'>,
): string | null {
  const candidates = name.includes('/')
    ? [posix.resolve(folder, name)]
    : (environment.get('PATH') ?? DEFAULT_PATH).split(':').map((directory) => posix.join(directory, name));
  return candidates.find((path) => entryOf(files, path)?.kind === 'file') ?? null;
}

/** Reads a script. Null if the file is not text, which means that it is a compiled program. */
function readScript({ files }: Container, path: string): ReturnType<typeof readFile> | null {
  try {
    const script = readFile(files, path);
    const isBinary =
      script.text.slice(0, 80).includes('\0') && encodingOfScript(script.text)?.code !== 'utf-16';
    return isBinary ? null : script;
  } catch (error) {
    if (error instanceof FileError && error.unreadable !== null) return null;
    throw error;
  }
}

/**
 * Runs a script file with the shell that its shebang names. No shebang is needed if a shell calls the script.
 */
function scriptStep(
  container: Container,
  call: Invocation,
  path: string,
  isCalledByShell: boolean,
): InvocationStep {
  const [name, ...args] = call.words as [string, ...string[]];
  const script = readScript(container, path);
  if (script === null) return otherProgramStep(name, call);
  const { text, executable } = script;
  if (!executable) return { ...exitStep(126, `exec: "${name}": permission denied`), path: name };
  const interpreter = /^#!\s*(?:\/usr\/bin\/env\s+(?:-S\s+)?)?(\S+)(?:[ \t]+(\S+))?/.exec(text);
  const cause = encodingOfScript(text);
  if (interpreter === null && (!isCalledByShell || (cause !== null && text.includes('\0')))) {
    return exitStep(
      isCalledByShell ? 126 : 255,
      `exec ${name}: exec format error${cause === null || isLineEnd(cause) ? '' : ` (${cause.text})`}`,
    );
  }
  const shellName = baseName(interpreter?.[1] ?? 'sh');
  if (!SHELLS.includes(shellName)) return otherProgramStep(shellName, call);
  if (/^#!.*\r/.test(text))
    return exitStep(255, `exec ${name}: no such file or directory (${(cause ?? CR_LINE_ENDS).text})`);
  const option = interpreter?.[2]?.startsWith('-') ? `set ${interpreter[2]}\n` : '';
  return { do: 'script', shell: shellName, text: option + text, name, call: { ...call, words: args } };
}

/** Shortcuts a script that only does `exec program "$@"`, so that it needs no shell. */
function shortcutExec(step: InvocationStep): InvocationStep {
  if (step.do !== 'script') return step;
  const words = /^#!.*\n\s*exec ([\w./-]+(?: [\w./-]+)*) "\$@"\s*$/.exec(step.text)?.[1]?.split(' ');
  return words === undefined ? step : invoke(step.call, [...words, ...step.call.words]);
}

export const NO_BASH = 'Alpine images have no bash';
const MAX_CALLS = 32;

/**
 * Follows an invocation until it reaches a server, a script or a failure. `isInShell` is true if a script
 * makes the call rather than Docker.
 */
export function resolveInvocation(
  container: Container,
  first: Invocation,
  isInShell = false,
): Exclude<InvocationStep, { do: 'call' }> {
  let call = first;
  let isCalledByShell = isInShell;
  for (let i = 0; i < MAX_CALLS; i++) {
    const [name] = call.words;
    if (name === undefined) return exitStep(0, '');
    const file = findExecutable(container, name, call);
    const program = PROGRAMS.get(baseName(name));
    const step: InvocationStep =
      file !== null
        ? scriptStep(container, call, file, isCalledByShell)
        : (program?.(call, container) ?? otherProgramStep(name, call));
    if (
      step.do === 'script' &&
      container.isAlpine &&
      step.shell === 'bash' &&
      !/\bbash\b/.test(container.installed)
    ) {
      return exitStep(127, `exec ${name}: no such file or directory: ${NO_BASH}`);
    }
    const nextStep = shortcutExec(step);
    if (nextStep.do !== 'call') return nextStep;
    // An entry point such as `docker-entrypoint.sh` is emulated without a file, but is a shell script in the
    // real image.
    isCalledByShell = file !== null || name.endsWith('.sh');
    call = nextStep.call;
  }
  return { do: 'fail', failure: { why: 'endless' } };
}
