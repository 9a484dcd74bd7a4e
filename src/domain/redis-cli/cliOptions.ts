/** Parses the command-line options of redis-cli. */

import { lookUp } from '../../../models/lookUp.ts';
import { REDIS_PORT } from '../../../models/network/ports.ts';
import { percentDecoded } from '../../util/text/percentDecoded.ts';
import type { ServerVersion } from '../deployment/versions/serverVersion.ts';
import { serverHas } from '../deployment/versions/versions.ts';
import type { FeatureName } from '../deployment/versions/versionTable.ts';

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
  connectTimeoutUs: number | null;
  /** Encryption is not simulated, so each caller reports that it assumes the handshake to succeed. */
  usesTls: boolean;
  hasCertificate?: true;
  protocol: 2 | 3 | null;
  itemDelimiter: string;
  replyDelimiter: string;
}

/**
 * The parsed options and command, or `problem` (the error message with which redis-cli exits), or
 * `unsimulated` (a valid option that the simulator does not support).
 */
export type CliParseResult =
  | {
      readonly options: CliOptions;
      readonly words: readonly string[];
      /** Each option as it was typed, with its value if it has one. */
      readonly typed: readonly (readonly string[])[];
    }
  | { readonly problem: string }
  | { readonly unsimulated: string };

/** Parses an integer like C's `atoi`: invalid text gives 0. */
const atoi = (text: string) => Number.parseInt(text, 10) || 0;
const parseSecondsToUs = (text: string) => Math.round((Number.parseFloat(text) || 0) * 1_000_000);

const withPassword = (password: string) => ({ password, hasPasswordArg: true });

/** What each option with a value sets. A text is the error with which redis-cli exits. */
const VALUE_OPTIONS: Readonly<Record<string, (value: string) => Partial<CliOptions> | string>> = {
  '-h': (host) => ({ host }),
  '-p': (value) => ({ port: atoi(value) }),
  '-a': withPassword,
  '--pass': withPassword,
  '--user': (user) => ({ user }),
  '-u': parseUri,
  '-n': (value) => ({ database: atoi(value) }),
  '-r': (value) => ({ repeat: atoi(value) }),
  '-i': (value) => ({ intervalUs: parseSecondsToUs(value) }),
  '-t': (value) =>
    Number(value) >= 0
      ? { connectTimeoutUs: parseSecondsToUs(value) || null }
      : 'Invalid connection timeout for -t.',
  '-d': (itemDelimiter) => ({ itemDelimiter }),
  '-D': (replyDelimiter) => ({ replyDelimiter }),
  '--pattern': (pattern) => ({ pattern }),
  '--rdb': () => ({ mode: 'rdb' }),
  // The size of its batches does not change what `--scan` prints, and RESP2 has no pushes.
  '--count': () => ({}),
  '--show-pushes': () => ({}),
  // These matter only with `--tls`.
  '--cert': () => ({ hasCertificate: true }),
  ...Object.fromEntries(
    ['cacert', 'cacertdir', 'key', 'sni', 'tls-ciphers', 'tls-ciphersuites'].map((name) => [
      `--${name}`,
      () => ({}),
    ]),
  ),
};

const FLAG_OPTIONS: Readonly<Record<string, Partial<CliOptions>>> = {
  '-x': { lastFromInput: true },
  '-e': { failsOnError: true },
  '--no-auth-warning': { warnsOfPassword: false },
  '--raw': { format: 'raw' },
  '--no-raw': { format: 'standard' },
  '--csv': { format: 'csv' },
  '--json': { format: 'json' },
  '--scan': { mode: 'scan' },
  '--latency': { mode: 'latency' },
  '--stat': { mode: 'stat' },
  '--bigkeys': { mode: 'bigkeys' },
  '-v': { mode: 'version' },
  '--version': { mode: 'version' },
  '--help': { mode: 'help' },
  // Without a value, `-h` means help.
  '-h': { mode: 'help' },
  '-2': { protocol: 2 },
  '-3': { protocol: 3 },
  '--tls': { usesTls: true },
  '--insecure': {},
  // Simulated addresses are IPv4, and the other two matter only with Redis Cluster.
  '-4': {},
  '-c': {},
  '--verbose': {},
};

/** The options that older releases refuse. */
const NEWER_OPTIONS: Readonly<Record<string, FeatureName>> = {
  '--count': 'cliScanCount',
  '-t': 'cliConnectOptions',
  '-4': 'cliConnectOptions',
  '-6': 'cliConnectOptions',
};

/** Valid redis-cli options that the simulator does not support. */
export const UNSIMULATED_OPTIONS: ReadonlySet<string> = new Set([
  ...['-s', '-X', '--askpass', '-6', '--name', '--keystats', '--keystats-samples', '--cursor', '--top'],
  ...['--quoted-input', '--quoted-json', '--latency-history'],
  ...['--latency-dist', '--lru-test', '--replica', '--slave', '--functions-rdb', '--pipe', '--pipe-timeout'],
  ...['--memkeys', '--memkeys-samples', '--hotkeys', '--quoted-pattern', '--intrinsic-latency', '--eval'],
  ...['--ldb', '--ldb-sync-mode', '--cluster', '--cluster-replicas', '--cluster-yes'],
]);

/** How many values follow an option. Null if it is unknown, or if it is not simulated and its values are not known. */
export function cliOptionArity(name: string): 0 | 1 | null {
  if (Object.hasOwn(VALUE_OPTIONS, name) || name === '-s' || name === '--eval') return 1;
  if (Object.hasOwn(FLAG_OPTIONS, name)) return 0;
  return null;
}

/** Matches `redis://user:password@host:port/database`; every part is optional. */
const URI = /^(?:redis|valkey)(s?):\/\/(?:(?:([^:@/]*):)?([^@/]*)@)?([^:/]*)(?::(\d+))?(?:\/(\d+))?/;

function parseUri(text: string): Partial<CliOptions> | string {
  const [uri, secure, user, password, host, port, database] = URI.exec(text) ?? [];
  if (uri === undefined) return 'Invalid URI scheme';
  if (/%(?![\da-f]{2})/i.test(`${user}:${password}`)) return 'Illegal character in URI encoding';
  return {
    ...(secure && { usesTls: true }),
    ...(password !== undefined && withPassword(percentDecoded(password))),
    ...(user && { user: percentDecoded(user) }),
    ...(host && { host }),
    ...(port && { port: Number(port) }),
    ...(database && { database: Number(database) }),
  };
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
    connectTimeoutUs: null,
    usesTls: false,
    protocol: null,
    itemDelimiter: '\n',
    replyDelimiter: '\n',
  };
}

/** Parses the options up to the first argument of the command. `password` is the value of `REDISCLI_AUTH`. */
export function parseCli(
  args: readonly string[],
  password: string | undefined,
  version: ServerVersion | null = null,
): CliParseResult {
  const options = defaultOptions(password);
  const words = [...args];
  const typed: string[][] = [];
  while (words[0]?.startsWith('-')) {
    const [name = '', value] = words;
    const feature = lookUp(NEWER_OPTIONS, name);
    const exists = feature === undefined || version === null || serverHas(version, feature);
    if (exists && UNSIMULATED_OPTIONS.has(name)) return { unsimulated: name };
    const ofValue = value === undefined ? undefined : lookUp(VALUE_OPTIONS, name)?.(value);
    const change = ofValue ?? lookUp(FLAG_OPTIONS, name);
    if (!exists || change === undefined)
      return { problem: `Unrecognized option or bad number of args for: '${name}'` };
    if (typeof change === 'string') return { problem: change };
    Object.assign(options, change);
    typed.push(words.splice(0, ofValue === undefined ? 1 : 2));
  }
  return { options, words, typed };
}
