/**
 * Which directives, values and ACL commands each Redis and Valkey version supports, and which version
 * introduced them.
 */

import { lookUp } from '../../../../models/lookUp.ts';
import {
  DIRECTIVES_BY_VERSION,
  type VersionRow,
} from '../../../../models/redis/config/versionedDirectives.ts';
import { MODULE_COMMAND, NEWER_COMMANDS } from '../../../../models/redis/syntax/newerCommands.ts';
import { productName } from '../../../../models/serverTraits.ts';
import { type ServerVersion, SIMULATED_VERSION } from './serverVersion.ts';
import { hasFeature, isVersionAtLeast, releasesOf } from './versions.ts';
import { FIRST_VALKEY_VERSION, type FirstVersions } from './versionTable.ts';

/** `sentinel ...` directives by the version that introduced them. */
const SENTINEL_DIRECTIVES: readonly VersionRow[] = [
  { redis: '4.0', valkey: FIRST_VALKEY_VERSION, words: 'deny-scripts-reconfig' },
  { redis: '5.0', valkey: FIRST_VALKEY_VERSION, words: 'known-replica rename-command' },
  { redis: '6.0', valkey: FIRST_VALKEY_VERSION, words: 'auth-user' },
  {
    redis: '6.2',
    valkey: FIRST_VALKEY_VERSION,
    words: 'announce-hostnames resolve-hostnames sentinel-pass sentinel-user',
  },
  { redis: '7.0', valkey: FIRST_VALKEY_VERSION, words: 'master-reboot-down-after-period' },
  { redis: '8.12', valkey: '', words: 'tls-verify-hostnames' },
  { redis: '', valkey: '8.0', words: 'primary-reboot-down-after-period' },
];

/** The ACL rules on databases and roles, and `#` for a comment in an ACL file. `db` stands for `db=0,1`. */
const ACL_RULES: readonly VersionRow[] = [
  { redis: '8.8', valkey: '', words: '#' },
  { redis: '', valkey: '9.1', words: 'alldbs resetdbs db' },
  { redis: '', valkey: '9.2', words: 'role resetroles' },
];

/** The word under which the tables list an ACL rule, also at the edge of a selector. */
export const aclRuleNameOf = (rule: string): string => rule.toLowerCase().replace(/^\(|\)$|=.*/g, '');

type VersionTable = ReadonlyMap<string, VersionRow>;

function tableOf(rows: readonly VersionRow[]): VersionTable {
  return new Map(rows.flatMap((row) => row.words.split(/\s+/).map((word) => [word, row] as const)));
}

const TABLES = {
  'redis.conf': tableOf(DIRECTIVES_BY_VERSION),
  'sentinel.conf': tableOf(SENTINEL_DIRECTIVES),
  acl: tableOf(NEWER_COMMANDS),
  'acl-rule': tableOf(ACL_RULES),
};

export type NameKind = keyof typeof TABLES;

export const VERSIONED_DIRECTIVES: readonly string[] = [...TABLES['redis.conf'].keys()];

/** Matches the directives of the modules bundled with Redis 8. */
const MODULE_DIRECTIVE = /^(search|ts|bf|cf)-/;

/**
 * Whether the server supports a directive or ACL command. Null if the name is in no table: either all
 * versions have it, or none does.
 */
export function supportsName(
  server: ServerVersion | undefined,
  kind: keyof typeof TABLES,
  word: string,
): boolean | null {
  const row = TABLES[kind].get(word);
  if (row !== undefined)
    return (
      hasFeature(server ?? SIMULATED_VERSION, row) && !(row.until && isVersionAtLeast(server, row.until))
    );
  return MODULE_DIRECTIVE.test(word) || MODULE_COMMAND.test(word)
    ? hasFeature(server ?? SIMULATED_VERSION, { redis: '8.0', valkey: '' })
    : null;
}

/** Whether only a later version of the same product has the name. */
export function isIntroducedLater(server: ServerVersion, kind: keyof typeof TABLES, word: string): boolean {
  const row = TABLES[kind].get(word);
  return row !== undefined && row[server.product] !== '' && !hasFeature(server, row);
}

/**
 * The version that introduced a name, without its backports, such as `Redis 6.0` or `Valkey 8.0`. Null if the name is in no table.
 */
export function introducedIn(kind: keyof typeof TABLES, word: string): string | null {
  const since = TABLES[kind].get(word);
  if (since === undefined) return null;
  const product = since.redis === '' ? 'valkey' : 'redis';
  return `${productName({ product })} ${releasesOf(since[product]).at(-1)}`;
}

/** Directive values introduced after 7.0.15, each with the closest equivalent in 7.0.15. */
const NEWER_VALUES: readonly (readonly [
  directive: string,
  value: RegExp,
  nearest: string,
  since: FirstVersions,
])[] = [
  ['loglevel', /^nothing$/i, 'warning', { redis: '7.2', valkey: FIRST_VALKEY_VERSION }],
  ['maxmemory-policy', /-lrm$/i, '-lru', { redis: '8.6', valkey: '' }],
  ['notify-keyspace-events', /[oc]/g, '', { redis: '8.2', valkey: '' }],
  ['notify-keyspace-events', /[arSTIV]/g, '', { redis: '8.8', valkey: '' }],
  ['notify-keyspace-events', /b/g, '', { redis: '8.12', valkey: '' }],
  ['notify-keyspace-events', /p/g, '', { redis: '', valkey: '9.2' }],
  ['rdbcompression', /^(?:lzf|lz4|zstd)$/i, 'yes', { redis: '', valkey: '9.2' }],
  ['cluster-replica-no-failover', /^if-empty$/i, 'no', { redis: '', valkey: '9.2' }],
  ['repl-diskless-load', /^flushdb$/i, 'disabled', { redis: '8.6', valkey: '' }],
  ['repl-diskless-load', /^flush-before-load$/i, 'disabled', { redis: '', valkey: '8.1' }],
  ['shutdown-on-sigint', /\b(?:safe|failover)\b/gi, 'default', { redis: '', valkey: '9.0' }],
  ['shutdown-on-sigterm', /\b(?:safe|failover)\b/gi, 'default', { redis: '', valkey: '9.0' }],
];

/** Translates a value that this server accepts into its closest Redis 7.0.15 equivalent. */
export function toSimulatedValue(
  server: ServerVersion | undefined,
  directive: string,
  value: string,
): string {
  return NEWER_VALUES.filter(
    ([name, , , since]) => name === directive && hasFeature(server ?? SIMULATED_VERSION, since),
  ).reduce((text, [, later, nearest]) => text.replace(later, nearest), value);
}

/** Maps Valkey's `primary` directive names to the Redis names. */
const VALKEY_ALIASES: Readonly<Record<string, string>> = {
  primaryauth: 'masterauth',
  primaryuser: 'masteruser',
  'primary-reboot-down-after-period': 'master-reboot-down-after-period',
};

export function toRedisDirectiveName(word: string): string {
  return lookUp(VALKEY_ALIASES, word) ?? word;
}

/** Whether the table of versions has this command, subcommand or category of ACL rules. */
export const isListedAclName = (word: string): boolean => TABLES.acl.has(word);
