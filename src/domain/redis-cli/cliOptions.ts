/** Parses the command-line options of redis-cli 7.0.15. */
import { lookUp } from '../../../models/lookUp.ts';
import { REDIS_PORT } from '../../../models/network/ports.ts';

export type CliFormat = 'standard' | 'raw' | 'csv' | 'json';

/** Special modes of redis-cli, in which it does not send the given commands. */
export type CliMode = 'scan' | 'latency' | 'stat' | 'bigkeys' | 'rdb' | 'version' | 'help';

export interface CliOptions {
  host: string;
  port: number;
  user: string | null;
  password: string | null;
  /** True if the password was given on the command line. */
  hasPasswordArg: boolean;
  warnsOfPassword: boolean;
  database: number;
  /** `-r`: how often to send the command; -1 means forever. */
  repeat: number;
  intervalUs: number;
  /** Output format. Null if it depends on whether stdout is a terminal. */
  format: CliFormat | null;
  /** `-x`: read the last argument from stdin. */
  lastFromInput: boolean;
  failsOnError: boolean;
  mode: CliMode | null;
  pattern: string | null;
  file: string | null;
}

/**
 * The parsed options and command, or `problem` (the error message with which redis-cli exits), or
 * `unsimulated` (a valid option that the simulator does not support).
 */
export type CliParseResult =
  | { readonly options: CliOptions; readonly words: readonly string[] }
  | { readonly problem: string }
  | { readonly unsimulated: string };

/** Parses an integer like C's `atoi`: invalid text gives 0. */
const atoi = (text: string) => Number.parseInt(text, 10) || 0;
const parseSecondsToUs = (text: string) => Math.round((Number.parseFloat(text) || 0) * 1_000_000);

function setPassword(options: CliOptions, text: string): void {
  options.password = text;
  options.hasPasswordArg = true;
}

const VALUE_OPTIONS: Readonly<Record<string, (options: CliOptions, value: string) => void>> = {
  '-h': (options, value) => {
    options.host = value;
  },
  '-p': (options, value) => {
    options.port = atoi(value);
  },
  '-a': setPassword,
  '--pass': setPassword,
  '--user': (options, value) => {
    options.user = value;
  },
  '-u': (options, value) => applyUri(options, value),
  '-n': (options, value) => {
    options.database = atoi(value);
  },
  '-r': (options, value) => {
    options.repeat = atoi(value);
  },
  '-i': (options, value) => {
    options.intervalUs = parseSecondsToUs(value);
  },
  '--pattern': (options, value) => {
    options.pattern = value;
  },
  '--rdb': (options, value) => {
    options.mode = 'rdb';
    options.file = value;
  },
  // The simulator accepts these options and ignores them, because they would have no visible effect.
  '--count': () => {},
  '-d': () => {},
  '-D': () => {},
  '--show-pushes': () => {},
};

const setMode = (name: CliMode) => (options: CliOptions) => {
  options.mode = name;
};
const setFormat = (name: CliFormat) => (options: CliOptions) => {
  options.format = name;
};

const FLAG_OPTIONS: Readonly<Record<string, (options: CliOptions) => void>> = {
  '-x': (options) => {
    options.lastFromInput = true;
  },
  '-e': (options) => {
    options.failsOnError = true;
  },
  '--no-auth-warning': (options) => {
    options.warnsOfPassword = false;
  },
  '--raw': setFormat('raw'),
  '--no-raw': setFormat('standard'),
  '--csv': setFormat('csv'),
  '--json': setFormat('json'),
  '--scan': setMode('scan'),
  '--latency': setMode('latency'),
  '--stat': setMode('stat'),
  '--bigkeys': setMode('bigkeys'),
  '-v': setMode('version'),
  '--version': setMode('version'),
  '--help': setMode('help'),
  '-2': () => {},
  '-3': () => {},
  '-c': () => {},
  '--verbose': () => {},
};

/** Valid redis-cli options that the simulator does not support. */
const UNSIMULATED_OPTIONS: ReadonlySet<string> = new Set([
  ...['-s', '-X', '--askpass', '--tls', '--sni', '--cacert', '--cacertdir', '--insecure', '--cert', '--key'],
  ...['--tls-ciphers', '--tls-ciphersuites', '--quoted-input', '--quoted-json', '--latency-history'],
  ...['--latency-dist', '--lru-test', '--replica', '--slave', '--functions-rdb', '--pipe', '--pipe-timeout'],
  ...['--memkeys', '--memkeys-samples', '--hotkeys', '--quoted-pattern', '--intrinsic-latency', '--eval'],
  ...['--ldb', '--ldb-sync-mode', '--cluster', '--cluster-replicas', '--cluster-yes'],
]);

/** Matches `redis://user:password@host:port/database`; every part is optional. */
const URI = /^rediss?:\/\/(?:(?:([^:@/]*):)?([^@/]*)@)?([^:/]*)(?::(\d+))?(?:\/(\d+))?/;

function applyUri(options: CliOptions, text: string): void {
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
    hasPasswordArg: false,
    warnsOfPassword: true,
    database: 0,
    repeat: 1,
    intervalUs: 0,
    format: null,
    lastFromInput: false,
    failsOnError: false,
    mode: null,
    pattern: null,
    file: null,
  };
}

/** Parses the options up to the first argument of the command. `password` is the value of `REDISCLI_AUTH`. */
export function parseCli(args: readonly string[], password: string | undefined): CliParseResult {
  const options = defaultOptions(password);
  let index = 0;
  for (; index < args.length && args[index]!.startsWith('-'); index++) {
    const arg = args[index]!;
    const value = args[index + 1];
    const applyFlag = lookUp(FLAG_OPTIONS, arg);
    const applyValue = value === undefined ? undefined : lookUp(VALUE_OPTIONS, arg);
    // `-h` as the last argument means help, not host.
    if (arg === '-h' && value === undefined) options.mode = 'help';
    else if (applyFlag !== undefined) applyFlag(options);
    else if (UNSIMULATED_OPTIONS.has(arg)) return { unsimulated: arg };
    else if (applyValue === undefined)
      return { problem: `Unrecognized option or bad number of args for: '${arg}'` };
    else if (arg === '-u' && !/^rediss?:\/\//.test(value!)) return { problem: 'Invalid URI scheme' };
    else {
      applyValue(options, value!);
      index++;
    }
  }
  return { options, words: args.slice(index) };
}
