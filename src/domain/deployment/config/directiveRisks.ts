/** Says why a directive is not checked, unless it has its default value or one that is known to be harmless. */

import type { User } from '../../../../models/acl/user.ts';
import { lookUp } from '../../../../models/lookUp.ts';
import { defaultRedisConfig, type RedisConfig } from '../../../../models/redis/config/config.ts';
import { canonicalDirective, getDirectives } from '../../../../models/redis/config/directives.ts';
import type { Problems } from '../../../util/parsing/problems.ts';
import { addNotChecked, whyNotChecked } from '../coverage.ts';
import type { RedisNode } from '../deployment.ts';
import { BUNDLED } from '../versions/addedModules.ts';
import { entryPointOf } from '../versions/entryPointTable.ts';
import { mayBeRefused } from './acceptedValues.ts';
import type { ConfLine } from './confFile.ts';
import { SENTINEL_DIRECTIVE_COVERAGE, SERVER_DIRECTIVE_COVERAGE } from './directiveCoverage.ts';

interface DirectiveInContext {
  readonly name: string;
  readonly value: string;
  readonly config: RedisConfig;
  /** The servers of its group, itself included. */
  readonly peers: readonly RedisConfig[];
  readonly isInContainer: boolean;
  /** `bundledModulesOf` each server of the group. */
  readonly modules?: readonly (string | null)[];
}

const DEFAULTS = defaultRedisConfig();
const MIN_CLIENTS = 100;
const MIN_BUFFER_BYTES = 8 * 1_048_576;

/** Applications do not write with these commands. The model covers those that Sentinel and replication need. */
const ADMIN_COMMAND =
  /^(?:FLUSHALL|FLUSHDB|CONFIG|DEBUG|SHUTDOWN|KEYS|MONITOR|MODULE|SAVE|BGSAVE|BGREWRITEAOF|SLAVEOF|REPLICAOF)$/i;

/** The same for two users that differ only in the order or spelling of rules that do not override each other. */
function effectOf({ name, isOn, isOpen, passwords, digests, permissions }: User): string {
  const rights = permissions.map(({ commands, keys, channels }) => [
    commands.some((rule) => rule.startsWith('-')) ? commands : commands.toSorted(),
    keys.toSorted(),
    channels.toSorted(),
  ]);
  return JSON.stringify([name, isOn, isOpen, [...passwords, ...digests].sort(), rights]);
}

export function directiveValueIn(config: RedisConfig, name: string): string {
  if (name === 'user')
    return config.users
      .filter(({ name: user, rules }) => user !== 'default' || !isUnrestricted(rules))
      .map(effectOf)
      .sort()
      .join('\n');
  if (name === 'rename-command')
    return config.renamedCommands
      .flatMap(([from, to]) => (ADMIN_COMMAND.test(from) ? [] : `${from} ${to}`.toLowerCase()))
      .sort()
      .join('\n');
  return getDirectives(config, name)[0]?.[1] ?? config.unmodelled[name] ?? '';
}

/** CONFIG REWRITE adds such a line for the default user. */
const isUnrestricted = (rules: readonly string[]): boolean =>
  rules.includes('~*') && rules.at(-1) === '+@all';

/** Any other directive of a later version that is not checked counts as off by default. */
const LATER_DEFAULTS: Readonly<Record<string, string>> = {
  'stream-idmp-duration': '100',
  'stream-idmp-maxsize': '100',
  'cluster-databases': '1',
  'forkless-policy': 'require-fork',
  'cluster-slot-migration-write-pause-timeout': '10000',
};

function isDefault({ name, value }: DirectiveInContext): boolean {
  return canonicalDirective(name) === null
    ? /^(?:no|off|0|)$/i.test(value) || value === lookUp(LATER_DEFAULTS, name)
    : value === directiveValueIn(DEFAULTS, name);
}

const isSameOnAll = ({ name, value, peers }: DirectiveInContext): boolean =>
  peers.every((peer) => directiveValueIn(peer, name) === value);

/** True unless the first master, which is known to serve the application, has a higher limit than another server. */
function isNowhereLower({ name, peers }: DirectiveInContext): boolean {
  const limitOf = (config: RedisConfig) => Number(directiveValueIn(config, name)) || Number.POSITIVE_INFINITY;
  const master = peers.find(({ replicaof }) => replicaof === null) ?? peers[0]!;
  return peers.every((peer) => limitOf(peer) >= limitOf(master));
}

const evictsEverywhere = ({ peers }: DirectiveInContext): boolean =>
  peers.every(
    ({ maxmemoryBytes, maxmemoryPolicy }) => maxmemoryBytes === 0 || maxmemoryPolicy.startsWith('allkeys'),
  );

const isTlsOff = ({ config }: DirectiveInContext): boolean =>
  directiveValueIn(config, 'tls-port') === '0' && directiveValueIn(config, 'tls-replication') === 'no';

const hasClientKeyPair = (setting: DirectiveInContext): boolean =>
  isTlsOff(setting) ||
  ['cert', 'key'].every((part) => directiveValueIn(setting.config, `tls-client-${part}-file`) !== '');

function isOwnDataFile({ name, value, config }: DirectiveInContext): boolean {
  const others = ['dbfilename', 'appendfilename', 'appenddirname', 'logfile'].filter((each) => each !== name);
  return (
    /^\w[\w.-]{0,200}(?<!\.conf|\.acl)$/.test(value) &&
    others.every((each) => directiveValueIn(config, each) !== value)
  );
}

const BUNDLED_MODULE =
  /^\/(?:opt\/bitnami\/redis\/lib\/redis\/modules|opt\/redis-stack\/lib)\/(?:redisbloom|redisearch|rejson|redistimeseries)\.so$/;

const withSingleSlashes = (text: string): string => text.replace(/\/+/g, '/');

/** The modules that a server loads, in any order. Null if its image may lack one, or if one is loaded twice. */
function bundledModulesOf(
  { config, server, addedModules = [] }: RedisNode,
  isInContainer: boolean,
): string | null {
  const official = isInContainer ? entryPointOf(server).modules.map(withSingleSlashes) : [];
  const own = withSingleSlashes(directiveValueIn(config, 'loadmodule')).split('\n').filter(Boolean);
  const all = [...own, ...(addedModules.includes(BUNDLED) ? official : [])];
  const areBundled = own.every((path) => official.includes(path) || BUNDLED_MODULE.test(path));
  return areBundled && new Set(all).size === all.length ? all.sort().join() : null;
}

const HARMLESS: Readonly<Record<string, (setting: DirectiveInContext) => boolean>> = {
  databases: isSameOnAll,
  'proto-max-bulk-len': isSameOnAll,
  'client-query-buffer-limit': isSameOnAll,
  user: isSameOnAll,
  'rename-command': isSameOnAll,
  maxmemory: isNowhereLower,
  'maxmemory-policy': (setting) => isSameOnAll(setting) || evictsEverywhere(setting),
  maxclients: (setting) => setting.config.maxclients >= MIN_CLIENTS && isNowhereLower(setting),
  'maxmemory-clients': ({ value }) => value.endsWith('%') || Number(value) >= MIN_BUFFER_BYTES,
  'client-output-buffer-limit': ({ config }) =>
    Object.values(config.outputBufferLimits)
      .flatMap(({ hardBytes, softBytes }) => [hardBytes, softBytes])
      .every((bytes) => bytes === 0 || bytes >= MIN_BUFFER_BYTES),
  'tcp-backlog': ({ value }) => Number(value) >= MIN_CLIENTS,
  loadmodule: ({ modules = [] }) => modules.every((each) => each !== null && each === modules[0]),
  // Images are built with the allocator that it needs, but the packages of some distributions are not.
  activedefrag: ({ isInContainer }) => isInContainer,
  'locale-collate': ({ value }) => BUILT_IN_LOCALE.test(value),
  'proc-title-template': ({ value }) =>
    /^(?:[^{]|\{(?:title|listen-addr|server-mode|port|tls-port|unixsocket|config-file)\})+$/.test(value),
  // A host empties these folders when it boots, but a container keeps its /tmp and /run.
  dir: ({ value, isInContainer }) =>
    !(isInContainer ? /^\/(?:dev|proc|sys)(?:\/|$)/ : /^\/(?:dev|proc|sys|tmp|run|var\/run)(?:\/|$)/).test(
      value,
    ),
  dbfilename: isOwnDataFile,
  appendfilename: isOwnDataFile,
  appenddirname: isOwnDataFile,
  'aof-load-truncated': ({ config }) => !config.appendonly,
  'aof-load-corrupt-tail-max-size': ({ config }) => !config.appendonly,
  'tls-cluster': (setting) => !isTlsOff(setting),
  // TLS 1.3 is on by default, so nodes that keep it can all connect.
  'tls-protocols': (setting) =>
    isTlsOff(setting) || /^(?:TLSv1\.2 )?TLSv1\.3(?: TLSv1\.2)?$/i.test(setting.value),
  'tls-ciphers': isTlsOff,
  'tls-ciphersuites': isTlsOff,
  'tls-groups': isTlsOff,
  'tls-client-cert-file': hasClientKeyPair,
  'tls-client-key-file': hasClientKeyPair,
};

/** The locales that exist without being installed. */
export const BUILT_IN_LOCALE = /^(?:C|POSIX|C\.UTF-?8|)$/i;

function whyUnchecked(setting: DirectiveInContext): string | null {
  if (mayBeRefused(setting.name, setting.value)) return 'the server may refuse this value, and not start';
  const why = whyNotChecked(SERVER_DIRECTIVE_COVERAGE, setting.name);
  return why === null || isDefault(setting) || lookUp(HARMLESS, setting.name)?.(setting) ? null : why;
}

/** Null if it is simulated or harmless. `group` has the servers of the node's group, itself included. */
export function whyUncheckedOn(
  { config }: RedisNode,
  name: string,
  group: readonly RedisNode[],
  isInContainer: boolean,
): string | null {
  const peers = group.map((each) => each.config);
  const modules = name === 'loadmodule' ? group.map((each) => bundledModulesOf(each, isInContainer)) : [];
  return whyUnchecked({ name, value: directiveValueIn(config, name), config, peers, isInContainer, modules });
}

/** A Sentinel's configuration keeps few of these lines, so they are judged as they are read. */
export function reportUncheckedSentinelLines(
  config: RedisConfig,
  lines: ReadonlyMap<string, ConfLine>,
  problems: Problems,
): void {
  for (const [key, { at, words }] of lines) {
    const isOwn = words[0]!.text.toLowerCase() === 'sentinel';
    const name = isOwn ? words[1]!.text.toLowerCase() : key.split(' ')[0]!;
    // `sentinel rename-command` names a command of the servers, which is simulated.
    if (name === 'rename-command' && (isOwn || ADMIN_COMMAND.test(words[1]!.text))) continue;
    const why =
      isOwn || SENTINEL_DIRECTIVE_COVERAGE.has(name)
        ? whyNotChecked(SENTINEL_DIRECTIVE_COVERAGE, name)
        : whyUnchecked({
            name,
            value: directiveValueIn(config, name),
            config,
            peers: [config],
            isInContainer: false,
          });
    if (why !== null) addNotChecked(problems, at, name, `${name} on a Sentinel: ${why}`);
  }
}
