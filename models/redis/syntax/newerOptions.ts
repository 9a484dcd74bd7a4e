/** The options that Redis and Valkey have added to the commands of Redis 7.0. None of them is simulated. */
import type { Reply } from '../../commands.ts';
import { notSimulated } from '../../connection/notSimulated.ts';
import type { ServerTraits } from '../../serverTraits.ts';
import { type FirstVersion, hasSince } from './newerCommands.ts';

/** Returns the option's name if the arguments, which are in upper case, have it. */
type FindOption = (args: readonly string[]) => string | undefined;

interface NewerOption extends FirstVersion {
  /** Commands, or commands with a subcommand. */
  readonly commands: readonly string[];
  readonly find: FindOption;
  /** How Redis 7.0 refuses the option; by default with its syntax error. */
  readonly refusal?: RegExp;
}

/** One of these words between two positions, so that a key or a value is not taken for an option. */
const word =
  (options: string, from: number, to?: number): FindOption =>
  (args) =>
    args.slice(from, to).find((arg) => options.split(' ').includes(arg));

const form =
  (name: string, pattern: RegExp): FindOption =>
  (args) =>
    pattern.test(args.join(' ')) ? name : undefined;

const SYNTAX_ERROR = /^ERR syntax error/;
const BAD_STREAM_OPTION = /^ERR (syntax error|Invalid stream ID)/;
const BAD_FILTER = /^ERR (syntax error|Invalid client ID|Unknown client type)/;
const CLIENT_FILTERS = ['CLIENT KILL', 'CLIENT LIST'];
const VALKEY_9_FILTERS =
  'NAME IDLE FLAGS LIB-NAME LIB-VER DB CAPA IP NOT-TYPE NOT-ID NOT-USER NOT-ADDR NOT-LADDR NOT-NAME NOT-FLAGS NOT-LIB-NAME NOT-LIB-VER NOT-DB NOT-CAPA NOT-IP';

// biome-ignore format: a table
const NEWER_OPTIONS: readonly NewerOption[] = [
  { redis: '7.2', valkey: '7.2', commands: ['ZRANK', 'ZREVRANK'], find: form('WITHSCORE', / WITHSCORE$/), refusal: /wrong number of arg/i },
  { redis: '7.2', valkey: '7.2', commands: ['SENTINEL CONFIG'], find: form('with several parameters', /^(GET \S+|SET \S+ \S*) /), refusal: /^ERR Only/ },
  { redis: '7.4', valkey: '8.0', commands: ['HSCAN'], find: word('NOVALUES', 2) },
  { redis: '7.4', valkey: '8.0', commands: ['CLIENT KILL'], find: word('MAXAGE', 0) },
  { redis: '7.4', valkey: '8.0', commands: ['XREAD'], find: form('with the ID +', / \+( |$)/), refusal: BAD_STREAM_OPTION },
  { redis: '8.2', valkey: '', commands: ['BITOP'], find: word('DIFF DIFF1 ANDOR ONE', 0, 1) },
  { redis: '8.2', valkey: '', commands: ['XADD', 'XTRIM'], find: word('KEEPREF DELREF ACKED', 1), refusal: BAD_STREAM_OPTION },
  { redis: '8.4', valkey: '8.1', commands: ['SET'], find: word('IFEQ', 2) },
  { redis: '8.4', valkey: '', commands: ['SET'], find: word('IFNE IFDEQ IFDNE', 2) },
  { redis: '8.4', valkey: '', commands: ['XREADGROUP'], find: word('CLAIM', 0) },
  { redis: '8.6', valkey: '', commands: ['XADD'], find: word('IDMP IDMPAUTO', 1), refusal: BAD_STREAM_OPTION },
  { redis: '8.8', valkey: '', commands: ['ZINTER', 'ZINTERSTORE', 'ZUNION', 'ZUNIONSTORE'], find: form('AGGREGATE COUNT', / AGGREGATE COUNT( |$)/) },
  { redis: '', valkey: '8.0', commands: ['ZSCAN'], find: word('NOSCORES', 2) },
  { redis: '', valkey: '8.0', commands: ['BITCOUNT'], find: (args) => (args.length === 2 ? 'without an end' : undefined) },
  { redis: '', valkey: '8.0', commands: CLIENT_FILTERS, find: form('TYPE PRIMARY', /(^| )TYPE PRIMARY( |$)/), refusal: BAD_FILTER },
  { redis: '', valkey: '8.1', commands: ['BGSAVE'], find: word('CANCEL', 0) },
  { redis: '', valkey: '8.1', commands: ['CLIENT KILL'], find: form('with several IDs', /(^| )ID \d+ \d/) },
  { redis: '', valkey: '8.1', commands: ['CLIENT LIST'], find: word('USER ADDR LADDR SKIPME MAXAGE', 0), refusal: BAD_FILTER },
  { redis: '', valkey: '8.1', commands: ['CLIENT LIST'], find: form('with both TYPE and ID', /^(TYPE \S+ ID|ID .* TYPE) /), refusal: BAD_FILTER },
  { redis: '', valkey: '9.0', commands: CLIENT_FILTERS, find: word(VALKEY_9_FILTERS, 0), refusal: BAD_FILTER },
  { redis: '', valkey: '9.0', commands: ['HSETEX'], find: word('NX XX', 1), refusal: /^ERR unknown argument/ },
  { redis: '', valkey: '9.0', commands: ['SHUTDOWN'], find: word('SAFE FAILOVER', 0) },
];

/**
 * Replaces the error of Redis 7.0 for an option that this version has by one that names the option. Every other reply
 * is returned as it is.
 */
export function nameNewerOption(traits: ServerTraits, words: readonly string[], reply: Reply): Reply {
  if (reply.kind !== 'error') return reply;
  const upperCase = words.map((each) => each.toUpperCase());
  for (const option of NEWER_OPTIONS) {
    const { commands, find, refusal = SYNTAX_ERROR } = option;
    const length = [1, 2].find((count) => commands.includes(upperCase.slice(0, count).join(' ')));
    if (length === undefined || !hasSince(traits, option) || !refusal.test(reply.text)) continue;
    const name = find(upperCase.slice(length));
    if (name !== undefined) return notSimulated([...upperCase.slice(0, length), name].join(' '));
  }
  return reply;
}
