/**
 * Formats a node's configuration as redis.conf or sentinel.conf lines, omitting directives that have their
 * default value.
 */

import type { User } from '../../../../models/acl/user.ts';
import { writtenRules } from '../../../../models/acl/userLine.ts';
import { defaultRedisConfig, type RedisConfig } from '../../../../models/redis/config/config.ts';
import { allDirectives } from '../../../../models/redis/config/directives.ts';
import {
  defaultMonitoredMaster,
  defaultSentinelConfig,
  type MonitoredMaster,
} from '../../../../models/sentinel/config.ts';
import { plainPortOf } from '../../../../models/tls.ts';
import { quoteRedisString } from '../../../util/text/redisCliQuoting.ts';
import type { RedisNode, SentinelNode } from '../deployment.ts';
import type { ServerVersion } from '../versions/serverVersion.ts';
import { applyVersionDefaults, isVersionAtLeast } from '../versions/versions.ts';
import { MASTER_FIELDS, MASTER_SETTINGS } from './masterSettings.ts';

export const formatLine = (...words: readonly (string | number)[]) =>
  words
    .map(String)
    .map((word) => (/^[^\s"'#\p{C}]+$/u.test(word) ? word : quoteRedisString(word)))
    .join(' ');
const yesNo = (value: boolean) => (value ? 'yes' : 'no');

/**
 * Directives that are listed first because readers look for them. The rest follow in the order of Redis's own
 * table.
 */
const LEADING_DIRECTIVES = [
  'replicaof',
  'port',
  'replica-announce-ip',
  'replica-announce-port',
  'replica-priority',
  'min-replicas-to-write',
  'min-replicas-max-lag',
  'repl-backlog-size',
  'repl-diskless-sync',
  'appendonly',
  'requirepass',
  'masterauth',
  'masteruser',
];
const sortRankOf = (name: string) =>
  (LEADING_DIRECTIVES.indexOf(name) + LEADING_DIRECTIVES.length + 1) % (LEADING_DIRECTIVES.length + 1);

const userLine = ({ name, rules }: User, server: ServerVersion | undefined) =>
  formatLine('user', name, ...writtenRules(rules, isVersionAtLeast(server, '6.2')));

/** Lines for directives that are not in the directive table and were stored verbatim. */
function verbatimLines({ unmodelled }: RedisConfig, known: ReadonlySet<string>): string[] {
  const others = Object.entries(unmodelled).filter(([name]) => !known.has(name));
  return others.flatMap(([name, lines]) => lines.split('\n').map((rest) => `${name} ${rest}`));
}

/** One line for each class that differs from its default, because Redis 6.2 takes only one class in a line. */
export function outputLimitLines({ outputBufferLimits: limits }: RedisConfig): string[] {
  const linesOf = (all: typeof limits) =>
    Object.entries(all).map(([name, { hardBytes, softBytes, softSeconds }]) =>
      formatLine('client-output-buffer-limit', name, hardBytes, softBytes, softSeconds),
    );
  const defaults = linesOf(defaultRedisConfig().outputBufferLimits);
  return linesOf(limits).filter((line) => !defaults.includes(line));
}

/** Formats a server's redis.conf lines. Protected mode defaults to off, as in the official images. */
export function formatRedisConf({ config, server }: RedisNode): string[] {
  const defaults = { ...defaultRedisConfig(), protectedMode: false };
  applyVersionDefaults(defaults, server);
  const defaultValues = new Map(allDirectives(defaults).map(([name, words]) => [name, words.join(' ')]));
  const changed = allDirectives({ ...config, port: plainPortOf(config) }).filter(
    ([name, words]) => defaultValues.get(name) !== words.join(' '),
  );
  // Users are written as `user` lines even if they came from an ACL file, so `aclfile` is dropped.
  const shown = config.users.length === 0 ? changed : changed.filter(([name]) => name !== 'aclfile');
  shown.sort(([a], [b]) => sortRankOf(a) - sortRankOf(b));
  return [
    ...shown.flatMap(([name, words]) =>
      name === 'client-output-buffer-limit' ? outputLimitLines(config) : formatLine(name, ...words),
    ),
    ...config.renamedCommands.map(([command, name]) => formatLine('rename-command', command, name)),
    ...verbatimLines(config, new Set(defaultValues.keys())),
    ...config.users.map((user) => userLine(user, server)),
  ];
}

function masterLines(master: MonitoredMaster): string[] {
  const { name, host, port, quorum, renamedCommands, knownReplicas, knownSentinels } = master;
  const defaults = defaultMonitoredMaster(name, host, port, quorum);
  const changed = MASTER_FIELDS.filter((field) => (master[field] ?? defaults[field]) !== defaults[field]);
  return [
    formatLine('sentinel', 'monitor', name, host, port, quorum),
    ...changed.map((field) => formatLine('sentinel', MASTER_SETTINGS[field].name, name, master[field]!)),
    ...Object.entries(renamedCommands).map((pair) => formatLine('sentinel', 'rename-command', name, ...pair)),
    ...knownReplicas.map((known) =>
      formatLine('sentinel', `known-${known.isAlias ? 'slave' : 'replica'}`, name, known.host, known.port),
    ),
    ...knownSentinels.map((known) =>
      formatLine('sentinel', 'known-sentinel', name, known.host, known.port, known.runId),
    ),
  ];
}

type FormattedDirective = readonly [
  directive: string,
  words: (config: SentinelNode['config']) => readonly (string | number)[],
];

const SENTINEL_OPTIONS: readonly FormattedDirective[] = [
  ['port', (config) => [plainPortOf(config)]],
  ['tls-port', ({ tls }) => [tls?.port ?? 0]],
  ['tls-replication', ({ tls }) => [yesNo(tls?.replication ?? false)]],
  ['tls-auth-clients', ({ tls }) => [yesNo(tls?.requiresCertificate ?? true)]],
  ['requirepass', ({ requirepass }) => [requirepass]],
  ['bind', ({ bind }) => bind],
  ['protected-mode', ({ protectedMode }) => [yesNo(protectedMode)]],
  ['sentinel announce-ip', ({ announceIp }) => [announceIp ?? '']],
  ['sentinel announce-port', ({ announcePort }) => [announcePort]],
  ['sentinel resolve-hostnames', ({ resolveHostnames }) => [yesNo(resolveHostnames)]],
  ['sentinel announce-hostnames', ({ announceHostnames }) => [yesNo(announceHostnames)]],
  ['sentinel deny-scripts-reconfig', ({ denyScriptsReconfig }) => [yesNo(denyScriptsReconfig)]],
  ['sentinel sentinel-user', ({ sentinelUser }) => [sentinelUser]],
  ['sentinel sentinel-pass', ({ sentinelPass }) => [sentinelPass]],
  ['sentinel myid', ({ myId }) => [myId]],
  ['sentinel current-epoch', ({ currentEpoch }) => [currentEpoch]],
];

export function formatSentinelConf({ config, server }: SentinelNode): string[] {
  const defaults = defaultSentinelConfig();
  const options = SENTINEL_OPTIONS.filter(([, words]) => words(config).join() !== words(defaults).join());
  return [
    ...options.map(([directive, words]) => `${directive} ${formatLine(...words(config))}`),
    ...config.users.map((user) => userLine(user, server)),
    ...config.masters.flatMap(masterLines),
  ];
}
