/** The options of redis-cli 7.0.15. */
import { lookUp } from '../../../models/lookUp.ts';
import { REDIS_PORT } from '../../../models/network/ports.ts';

export type Format = 'standard' | 'raw' | 'csv' | 'json';

/** What redis-cli does instead of sending the commands that were typed. */
export type Tool = 'scan' | 'latency' | 'stat' | 'bigkeys' | 'rdb' | 'version' | 'help';

export interface CliOptions {
  host: string;
  port: number;
  user: string | null;
  password: string | null;
  /** The password stands among the words. */
  isPasswordShown: boolean;
  warnsOfPassword: boolean;
  database: number;
  /** -1: without end. */
  repeat: number;
  intervalUs: number;
  /** Null: as it suits where the output goes. */
  format: Format | null;
  /** `-x`: the last argument is read from the input. */
  lastFromInput: boolean;
  failsOnError: boolean;
  tool: Tool | null;
  pattern: string | null;
  file: string | null;
}

/** `problem`: what redis-cli says on its way out; `unsimulated`: an option that nothing here does. */
export type Parsed =
  | { readonly options: CliOptions; readonly words: readonly string[] }
  | { readonly problem: string }
  | { readonly unsimulated: string };

/** Of a text as C's `atoi` reads it. */
const integer = (text: string) => Number.parseInt(text, 10) || 0;
const seconds = (text: string) => Math.round((Number.parseFloat(text) || 0) * 1_000_000);

function setPassword(options: CliOptions, text: string): void {
  options.password = text;
  options.isPasswordShown = true;
}

const WITH_VALUE: Readonly<Record<string, (options: CliOptions, value: string) => void>> = {
  '-h': (options, value) => {
    options.host = value;
  },
  '-p': (options, value) => {
    options.port = integer(value);
  },
  '-a': setPassword,
  '--pass': setPassword,
  '--user': (options, value) => {
    options.user = value;
  },
  '-u': (options, value) => readUri(options, value),
  '-n': (options, value) => {
    options.database = integer(value);
  },
  '-r': (options, value) => {
    options.repeat = integer(value);
  },
  '-i': (options, value) => {
    options.intervalUs = seconds(value);
  },
  '--pattern': (options, value) => {
    options.pattern = value;
  },
  '--rdb': (options, value) => {
    options.tool = 'rdb';
    options.file = value;
  },
  // What it changes is seen by nobody here.
  '--count': () => {},
  '-d': () => {},
  '-D': () => {},
  '--show-pushes': () => {},
};

const tool = (name: Tool) => (options: CliOptions) => {
  options.tool = name;
};
const format = (name: Format) => (options: CliOptions) => {
  options.format = name;
};

const ALONE: Readonly<Record<string, (options: CliOptions) => void>> = {
  '-x': (options) => {
    options.lastFromInput = true;
  },
  '-e': (options) => {
    options.failsOnError = true;
  },
  '--no-auth-warning': (options) => {
    options.warnsOfPassword = false;
  },
  '--raw': format('raw'),
  '--no-raw': format('standard'),
  '--csv': format('csv'),
  '--json': format('json'),
  '--scan': tool('scan'),
  '--latency': tool('latency'),
  '--stat': tool('stat'),
  '--bigkeys': tool('bigkeys'),
  '-v': tool('version'),
  '--version': tool('version'),
  '--help': tool('help'),
  '-2': () => {},
  '-3': () => {},
  '-c': () => {},
  '--verbose': () => {},
};

/** What redis-cli has besides. */
const UNSIMULATED: ReadonlySet<string> = new Set([
  ...['-s', '-X', '--askpass', '--tls', '--sni', '--cacert', '--cacertdir', '--insecure', '--cert', '--key'],
  ...['--tls-ciphers', '--tls-ciphersuites', '--quoted-input', '--quoted-json', '--latency-history'],
  ...['--latency-dist', '--lru-test', '--replica', '--slave', '--functions-rdb', '--pipe', '--pipe-timeout'],
  ...['--memkeys', '--memkeys-samples', '--hotkeys', '--quoted-pattern', '--intrinsic-latency', '--eval'],
  ...['--ldb', '--ldb-sync-mode', '--cluster', '--cluster-replicas', '--cluster-yes'],
]);

/** `redis://user:password@host:port/database`; every part may be missing. */
const URI = /^rediss?:\/\/(?:(?:([^:@/]*):)?([^@/]*)@)?([^:/]*)(?::(\d+))?(?:\/(\d+))?/;

function readUri(options: CliOptions, text: string): void {
  const [, user, password, host, port, database] = URI.exec(text) ?? [];
  if (password !== undefined) setPassword(options, decodeURIComponent(password));
  if (user) options.user = decodeURIComponent(user);
  if (host) options.host = host;
  if (port !== undefined) options.port = Number(port);
  if (database !== undefined) options.database = Number(database);
}

function defaultOptions(password: string | undefined): CliOptions {
  return {
    host: '127.0.0.1',
    port: REDIS_PORT,
    user: null,
    password: password ?? null,
    isPasswordShown: false,
    warnsOfPassword: true,
    database: 0,
    repeat: 1,
    intervalUs: 0,
    format: null,
    lastFromInput: false,
    failsOnError: false,
    tool: null,
    pattern: null,
    file: null,
  };
}

/** Options end where the command begins; `password` is that of the environment. */
export function parseCli(args: readonly string[], password: string | undefined): Parsed {
  const options = defaultOptions(password);
  let at = 0;
  for (; at < args.length && args[at]!.startsWith('-'); at++) {
    const word = args[at]!;
    const value = args[at + 1];
    const alone = lookUp(ALONE, word);
    const withValue = value === undefined ? undefined : lookUp(WITH_VALUE, word);
    // The last word `-h` asks for help.
    if (word === '-h' && value === undefined) options.tool = 'help';
    else if (alone !== undefined) alone(options);
    else if (UNSIMULATED.has(word)) return { unsimulated: word };
    else if (withValue === undefined)
      return { problem: `Unrecognized option or bad number of args for: '${word}'` };
    else if (word === '-u' && !/^rediss?:\/\//.test(value!)) return { problem: 'Invalid URI scheme' };
    else {
      withValue(options, value!);
      at++;
    }
  }
  return { options, words: args.slice(at) };
}
