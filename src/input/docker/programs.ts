/** Programs that stand before a server in a container: each knows which one it calls next. */
import { posix } from 'node:path';
import { bitnami } from './bitnami.ts';
import type { Call, Container, Failure } from './container.ts';
import { entryOf, FileError, readFile } from './files.ts';
import { PATH } from './image.ts';
import { scriptOfSupervisor } from './supervisor.ts';

/** What comes of a call. */
export type Step =
  | { readonly do: 'serve'; readonly call: Call }
  | {
      readonly do: 'script';
      readonly shell: string;
      readonly text: string;
      readonly name: string;
      readonly call: Call;
    }
  | { readonly do: 'fail'; readonly failure: Failure }
  | { readonly do: 'call'; readonly call: Call };

type Program = (call: Call, container: Container) => Step;

const SERVERS = ['redis-server', 'valkey-server', 'redis-sentinel', 'valkey-sentinel', 'keydb-server'];
export const SHELLS = ['sh', 'bash', 'ash', 'dash'];

export function baseName(path: string): string {
  return posix.basename(path);
}

function next(call: Call, words: readonly string[]): Step {
  return { do: 'call', call: { ...call, words } };
}

type Failed = Extract<Step, { do: 'fail' }>;

function ended(status: number, message: string): Failed {
  return { do: 'fail', failure: { why: 'ended', status, message } };
}

function unknown(program: string): Failed {
  return { do: 'fail', failure: { why: 'other-program', program } };
}

/** A program that runs the words after its own options; `values` are options that are followed by a value. */
function wrapper(values: readonly string[], skipped = 0): Program {
  return (call) => {
    let at = 1;
    while (call.words[at]?.startsWith('-') === true && call.words[at] !== '--') {
      at += values.includes(call.words[at]!) ? 2 : 1;
    }
    if (call.words[at] === '--') at++;
    return next(call, call.words.slice(at + skipped));
  };
}

/** `env [-i] NAME=value ... program` */
const env: Program = (call) => {
  const rest = call.words
    .slice(1)
    .filter((word, at, all) => !(word.startsWith('-') && all.slice(0, at).every((w) => w.startsWith('-'))));
  const environment = new Map(call.environment);
  let at = 0;
  for (; /^[A-Za-z_]\w*=/.test(rest[at] ?? ''); at++) {
    const [name, ...value] = rest[at]!.split('=');
    environment.set(name!, value.join('='));
  }
  return next({ ...call, environment }, rest.slice(at));
};

/** The entry point of the official images: an option or a configuration file alone is for the server, which has the old name in all. */
const officialEntryPoint: Program = (call) => {
  const words = call.words.slice(1);
  const first = words[0] ?? '';
  const whole = first.startsWith('-') || first.endsWith('.conf') ? ['redis-server', ...words] : words;
  const extra = call.environment.get('VALKEY_EXTRA_FLAGS')?.split(/\s+/).filter(Boolean) ?? [];
  if (!baseName(whole[0] ?? '').endsWith('-server')) return next(call, whole);
  const own = call.isRoot ? { ...call, isRoot: false, owned: call.folder } : call;
  return next(own, [...whole, ...extra]);
};

/** Redis Stack without its modules. */
const stackServer: Program = (call, container) => {
  const own = call.words.slice(1);
  const file = entryOf(container.files, '/redis-stack.conf') === null ? [] : ['/redis-stack.conf'];
  const extra = call.environment.get('REDIS_ARGS')?.split(/\s+/).filter(Boolean) ?? [];
  const words = own.length > 0 ? own : [...file, ...extra];
  return next(call, ['redis-server', ...words, '--protected-mode', 'no']);
};

const serve: Program = (call) => ({ do: 'serve', call });

/** Whether a shell reads its script from its input: `bash -s args`, or without a file. */
export function readsInput(args: readonly string[]): boolean {
  const options = args.slice(0, args.findIndex((word) => !/^[-+]./.test(word)) >>> 0);
  const letters = options.filter((word) => /^-[a-z]+$/.test(word)).join('');
  return !letters.includes('c') && (letters.includes('s') || options.length === args.length);
}

/** `sh -c text name args`, `sh file args`, or a text that is piped into it. */
const shell: Program = (call, container) => {
  const [name, ...rest] = call.words as [string, ...string[]];
  const flag = rest.findIndex((word) => !word.startsWith('-') && !word.startsWith('+'));
  const options = flag === -1 ? rest : rest.slice(0, flag);
  const [first, ...args] = flag === -1 ? [] : rest.slice(flag);
  const set = options.filter((word) => /^-[euxf]+$/.test(word)).map((word) => `set ${word}\n`);
  const shellName = baseName(name);
  if (options.some((word) => /^-[a-z]*c$/.test(word))) {
    const flags = options.flatMap((word) => (/^-[euxf]+c$/.test(word) ? [`set ${word.slice(0, -1)}\n`] : []));
    const text = [...flags, ...set, first ?? ''].join('');
    return {
      do: 'script',
      shell: shellName,
      text,
      name: args[0] ?? name,
      call: { ...call, words: args.slice(1) },
    };
  }
  if (readsInput(rest)) {
    const text = set.join('') + call.input;
    return {
      do: 'script',
      shell: shellName,
      text,
      name,
      call: { ...call, words: rest.slice(options.length) },
    };
  }
  const file = first ?? '';
  const own = posix.resolve(call.folder, file);
  // Only bash looks along PATH for what is not in its folder.
  const isOwn = shellName !== 'bash' || entryOf(container.files, own) !== null;
  const path = isOwn ? own : (fileOf(container, file, call) ?? own);
  try {
    const { text } = readFile(container.files, path);
    return {
      do: 'script',
      shell: shellName,
      text: set.join('') + text,
      name: file,
      call: { ...call, words: args },
    };
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    const why = error.code === 'EISDIR' ? 'Is a directory' : 'No such file or directory';
    return ended(error.code === 'EISDIR' ? 126 : 2, `${shellName}: can't open '${file}': ${why}`);
  }
};

const USER_SWITCH = wrapper([], 1);

/** `su redis -c "redis-server ..."`, `su -s /bin/sh -c ... redis` */
const su: Program = (call) => {
  const at = call.words.indexOf('-c');
  return next(call, ['sh', '-c', call.words[at + 1] ?? '']);
};

/** What stands in for the scripts of bitnami's images. */
const bitnamiScript: Program = (call, container) => {
  const result = bitnami(call, container);
  return 'why' in result ? { do: 'fail', failure: result } : { do: 'call', call: result };
};

const supervisor: Program = (call, container) => {
  const text = scriptOfSupervisor(call, container);
  if (text === null) return ended(2, 'Error: could not find config file');
  return { do: 'script', shell: 'sh', text, name: 'supervisord', call: { ...call, words: [] } };
};

const PROGRAMS: ReadonlyMap<string, Program> = new Map<string, Program>([
  ...SERVERS.map((name) => [name, serve] as const),
  ...SHELLS.map((name) => [name, shell] as const),
  ['docker-entrypoint.sh', officialEntryPoint],
  ['redis-stack-server', stackServer],
  ['bitnami', bitnamiScript],
  ['supervisord', supervisor],
  ['env', env],
  ['exec', wrapper(['-a'])],
  ['gosu', USER_SWITCH],
  ['su-exec', USER_SWITCH],
  ['chroot', USER_SWITCH],
  ['su', su],
  ['runuser', su],
  ['sudo', wrapper(['-u', '-g'])],
  ['setpriv', wrapper([])],
  ['nohup', wrapper([])],
  ['nice', wrapper(['-n'])],
  ['ionice', wrapper(['-c', '-n'])],
  ['stdbuf', wrapper(['-o', '-e', '-i'])],
  ['setsid', wrapper([])],
  ['time', wrapper([])],
  ['timeout', wrapper(['-k', '-s'], 1)],
  ['numactl', wrapper([])],
  ['taskset', wrapper([], 1)],
  ['tini', wrapper(['-p', '-e'])],
  ['dumb-init', wrapper(['-r', '--rewrite'])],
  ['catatonit', wrapper([])],
]);

/** Those that have an effect in a script too. */
export const PROGRAM_NAMES: readonly string[] = [...PROGRAMS.keys()].filter(
  (name) => name !== 'exec' && name !== 'time',
);

/** The file that a name stands for where it is called, if the container has one that we can read. */
export function fileOf(
  { files }: Container,
  name: string,
  { environment, folder }: Pick<Call, 'environment' | 'folder'>,
): string | null {
  const places = name.includes('/')
    ? [posix.resolve(folder, name)]
    : (environment.get('PATH') ?? PATH).split(':').map((place) => posix.join(place, name));
  return places.find((path) => entryOf(files, path)?.kind === 'file') ?? null;
}

/** Null: the file is no text, so it is a program that was built. */
function scriptAt({ files }: Container, path: string): ReturnType<typeof readFile> | null {
  try {
    return readFile(files, path);
  } catch (error) {
    if (error instanceof FileError && error.unreadable !== null) return null;
    throw error;
  }
}

/** A script of the container, run by the shell that its first line names; a shell that calls it needs no such line. */
function scriptStep(container: Container, call: Call, path: string, isCalledByShell: boolean): Step {
  const [name, ...args] = call.words as [string, ...string[]];
  const script = scriptAt(container, path);
  if (script === null) return unknown(name);
  const { text, executable } = script;
  if (!executable) return ended(126, `exec: "${name}": permission denied`);
  const interpreter = /^#!\s*(?:\/usr\/bin\/env\s+(?:-S\s+)?)?(\S+)(?:[ \t]+(\S+))?/.exec(text);
  if (interpreter === null && !isCalledByShell) return ended(255, `exec ${name}: exec format error`);
  const shellName = baseName(interpreter?.[1] ?? 'sh');
  if (!SHELLS.includes(shellName)) return unknown(shellName);
  if (text.startsWith('#!') && /^#!.*\r\n/.test(text))
    return ended(255, `exec ${name}: no such file or directory (its lines end in \\r\\n)`);
  const option = interpreter?.[2]?.startsWith('-') ? `set ${interpreter[2]}\n` : '';
  return { do: 'script', shell: shellName, text: option + text, name, call: { ...call, words: args } };
}

/** A script that only hands over to another program needs no shell. */
function handedOver(step: Step): Step {
  if (step.do !== 'script') return step;
  const words = /^#!.*\n\s*exec ([\w./-]+(?: [\w./-]+)*) "\$@"\s*$/.exec(step.text)?.[1]?.split(' ');
  return words === undefined ? step : next(step.call, [...words, ...step.call.words]);
}

const CALLS_MAX = 32;

/** Follows a call to a server, a script, or an end; `isInShell`: a script makes it, and not Docker. */
export function follow(container: Container, first: Call, isInShell = false): Exclude<Step, { do: 'call' }> {
  let call = first;
  let isCalledByShell = isInShell;
  for (let i = 0; i < CALLS_MAX; i++) {
    const [name] = call.words;
    if (name === undefined) return ended(0, '');
    const file = fileOf(container, name, call);
    const program = PROGRAMS.get(baseName(name));
    const step: Step =
      file !== null
        ? scriptStep(container, call, file, isCalledByShell)
        : (program?.(call, container) ?? unknown(name));
    if (
      step.do === 'script' &&
      container.isAlpine &&
      step.shell === 'bash' &&
      !/\bbash\b/.test(container.installed)
    ) {
      return ended(127, `exec ${name}: no such file or directory: Alpine images have no bash`);
    }
    const then = handedOver(step);
    if (then.do !== 'call') return then;
    // Entry points of images are scripts, too.
    isCalledByShell = file !== null || name.endsWith('.sh');
    call = then.call;
  }
  return { do: 'fail', failure: { why: 'endless' } };
}
