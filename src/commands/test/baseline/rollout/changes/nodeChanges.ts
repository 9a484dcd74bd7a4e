/** Judges the changes of directives, ACL users and size limits, on any platform. */

import { posix } from 'node:path';
import type { User } from '../../../../../../models/acl/user.ts';
import { lookUp } from '../../../../../../models/lookUp.ts';
import { defaultRedisConfig } from '../../../../../../models/redis/config/config.ts';
import {
  SENTINEL_DIRECTIVE_COVERAGE,
  SERVER_DIRECTIVE_COVERAGE,
} from '../../../../../domain/deployment/config/directiveCoverage.ts';
import { directiveValueIn } from '../../../../../domain/deployment/config/directiveRisks.ts';
import { settingChangesOf } from '../../../../../domain/deployment/config/nodeSettings.ts';
import { whyNotChecked } from '../../../../../domain/deployment/coverage.ts';
import { type DeploymentNode, nodeIn, type RedisNode } from '../../../../../domain/deployment/deployment.ts';
import { platformOf } from '../../../../../domain/scenario/operations.ts';
import { changeOf, REASONS, type RolloutComparison, type Side, type UncheckedChange } from './comparison.ts';
import { isNeededByLogin, whyUser } from './userChanges.ts';

type ChangeRule<Subject = RedisNode> = (
  before: string,
  after: string,
  node: Subject,
  comparison: RolloutComparison,
) => string | null;

const PUBSUB_GRANT = /^\+(?:@(?:all|pubsub|fast|slow)|s?publish|[ps]?subscribe)$/i;
const LOWER_LIMIT = 'the present data or load may exceed the lower limit';
const BLOCKS = 'freeing much data at once may block the master until it is failed over';
/** Assumed bounds of everyday values. */
const MAX_LOG_SIZE = 10_000;
const MAX_IO_THREADS = 16;

/** Zero is no limit. */
function unlessRaised(before: string, after: string): string | null {
  const limitsOf = (text: string): number[] =>
    (text.match(/\d+/g) ?? []).map((each) => Number(each) || Infinity);
  return limitsOf(after).every((limit, index) => limit >= limitsOf(before)[index]!) ? null : LOWER_LIMIT;
}

const hasAllLines = (text: string, wanted: string): boolean =>
  wanted.split('\n').every((line) => line === '' || text.split('\n').includes(line));

const eventClassesOf = (flags: string): string[] =>
  flags.replace('A', () => 'g$lshzxetd').match(/[\w$]/g) ?? [];

const harmless: ChangeRule = () => null;

/** A server encodes the data anew as it loads or changes it. A default that is not known counts as NaN. */
const encodingRule =
  (isAsCompact: (before: number, after: number) => boolean, byDefault = Number.NaN): ChangeRule =>
  (before, after, { config, memoryLimit }) =>
    (config.maxmemoryBytes === 0 && !memoryLimit) ||
    isAsCompact(Number(before || byDefault), Number(after || byDefault))
      ? null
      : 'the same data may then outgrow the memory limit';

const isRaised = (before: number, after: number): boolean => after >= before;

const ruleFor = <Subject = RedisNode>(
  names: string,
  rule: ChangeRule<Subject>,
): Record<string, ChangeRule<Subject>> => Object.fromEntries(names.split(/\s+/).map((name) => [name, rule]));

/** Those of `RULES` that hold for a Sentinel too. */
const PROCESS_RULES: Readonly<Record<string, ChangeRule<unknown>>> = {
  maxclients: unlessRaised,
  ...ruleFor('ignore-warnings tls-key-file-pass tls-client-key-file-pass', (before) =>
    before ? 'the server may not start without the former value' : null,
  ),
  unixsocket: (before) => (before ? 'an application may use the former socket' : null),
  unixsocketperm: (before, after) =>
    Number.parseInt(before, 8) & ~Number.parseInt(after, 8) ? 'an application may lose its access' : null,
  pidfile: (before, _, __, { next }) =>
    before && platformOf(next.deployment) === 'hosts'
      ? 'the service manager may look for the former file'
      : null,
  'tcp-keepalive': (_, after) => (after === '0' ? 'dead clients may then fill maxclients' : null),
  'io-threads': (before, after) =>
    Number(after) > Math.max(Number(before), MAX_IO_THREADS)
      ? 'the server exits if it may not start that many threads'
      : null,
  'tls-auto-reload-interval': (before, after) =>
    (Number(after) || Infinity) > (Number(before) || Infinity)
      ? 'a certificate may expire before the server loads its successor'
      : null,
  supervised: (before, after, _, { next }) =>
    platformOf(next.deployment) === 'hosts' && before !== 'no' && !/auto|systemd/.test(after)
      ? 'the service manager may wait in vain for the server to report'
      : null,
};

/** For the directives that are not simulated, and whose values are harmless in a new cluster. */
const RULES: Readonly<Record<string, ChangeRule>> = {
  databases: (before, after) =>
    unlessRaised(before, after) && 'a server exits if its files have keys in a database that is gone',
  ...ruleFor(
    `maxmemory maxmemory-clients proto-max-bulk-len client-query-buffer-limit
    client-output-buffer-limit busy-reply-threshold`,
    unlessRaised,
  ),
  ...ruleFor(
    `hash-max-listpack-entries hash-max-listpack-value zset-max-listpack-entries zset-max-listpack-value
    set-max-intset-entries hll-sparse-max-bytes`,
    encodingRule(isRaised),
  ),
  'set-max-listpack-entries': encodingRule(isRaised, 128),
  'set-max-listpack-value': encodingRule(isRaised, 64),
  ...ruleFor(
    'stream-node-max-bytes stream-node-max-entries',
    encodingRule((before, after) => isRaised(before || Infinity, after || Infinity)),
  ),
  // A negative size stands for 4 kB or more, and a depth of zero for no compression.
  'list-max-listpack-size': encodingRule((before, after) => after < 0 || (before >= 0 && after >= before)),
  'list-compress-depth': encodingRule((before, after) => isRaised(after || Infinity, before || Infinity)),
  ...ruleFor(
    'array-slice-size array-sparse-kmax array-sparse-kmin',
    encodingRule(() => false),
  ),
  // These logs count as used memory.
  ...ruleFor(
    `acllog-max-len slowlog-entry-max-argc slowlog-entry-max-string-len commandlog-large-reply-max-len
    commandlog-large-request-max-len commandlog-slow-execution-max-len`,
    encodingRule((before, after) => after <= Math.max(before, MAX_LOG_SIZE), 0),
  ),
  'tracking-table-max-keys': encodingRule((before, after) => isRaised(after || Infinity, before || Infinity)),
  ...PROCESS_RULES,
  ...ruleFor(
    'lazyfree-lazy-eviction lazyfree-lazy-expire lazyfree-lazy-server-del lazyfree-lazy-user-del lazyfree-lazy-user-flush',
    (before) => (before === 'yes' ? BLOCKS : null),
  ),
  // From 60, one eviction may take over half a second.
  'maxmemory-eviction-tenacity': (before, after, { config }) =>
    config.maxmemoryBytes > 0 && Number(after) >= Math.max(60, Number(before)) ? BLOCKS : null,
  'aof-use-rdb-preamble': (_, after, { config, addedModules }) =>
    after === 'no' && config.appendonly && (config.unmodelled.loadmodule || addedModules?.length)
      ? 'a module may be unable to rewrite its data as commands'
      : null,
  'aof-load-corrupt-tail-max-size': (_, __, { config }) =>
    config.appendonly ? 'it decides whether a damaged AOF loses writes or stops the start' : null,
  'enable-module-command': (before, after) =>
    before === 'no' || after === 'yes' ? null : 'the present data may need a module that a command loads',
  'shutdown-on-sigint': (_, __, ___, { uncheckedItems }) =>
    uncheckedItems.has('stop_signal') || uncheckedItems.has('stopSignal') ? REASONS.unknown : null,
  'maxmemory-policy': (before, after, { config }) =>
    config.maxmemoryBytes === 0 || before.split('-')[0] === after.split('-')[0]
      ? null
      : 'a full server then evicts other keys, or refuses writes',
  'notify-keyspace-events': (before, after) =>
    eventClassesOf(before).every((each) => eventClassesOf(after).includes(each))
      ? null
      : 'an application may wait for the former events',
  'rename-command': () => 'applications and the AOF may use the former name',
  loadmodule: (before, after) =>
    hasAllLines(after, before) ? null : 'the present data may need the former module',
  dir: (before, after, _, { next }) =>
    platformOf(next.deployment) === 'hosts' && posix.isAbsolute(before) !== posix.isAbsolute(after)
      ? 'the data stays behind unless that is the same folder'
      : null,
  // A simulated container knows the folder of the AOF, but not the files in it.
  appendfilename: (_, __, { config }, { next }) =>
    config.appendonly && next.deployment.containerSetup
      ? 'a server does not load an AOF of another name'
      : null,
  // The rollout shows whether a server finds its files.
  ...ruleFor('appenddirname dbfilename', harmless),
  // These leave nothing in the files, so a value that suits a new cluster suits a rollout too.
  ...ruleFor('activedefrag aof-load-truncated locale-collate proc-title-template tcp-backlog', harmless),
};

export const OPAQUE_FILE_DIRECTIVE = /^(?:tls-.*-(?:file|dir)|loadmodule|.*-script)$/;

function whyDirective(
  name: string,
  old: RedisNode,
  node: RedisNode,
  comparison: RolloutComparison,
): string | null {
  const [before, after] = [directiveValueIn(old.config, name), directiveValueIn(node.config, name)];
  const isCovered =
    whyNotChecked(SERVER_DIRECTIVE_COVERAGE, name) === null && !OPAQUE_FILE_DIRECTIVE.test(name);
  if (before === after) return null;
  const fallback = comparison.uncheckedItems.has(name) ? REASONS.unknown : null;
  const rule = lookUp(RULES, name) ?? (isCovered ? harmless : undefined);
  return rule ? (rule(before, after, node, comparison) ?? fallback) : REASONS.unknown;
}

/** A user without a rule on channels gets those of `acl-pubsub-default`, whose default changed in 7.0. */
function channelChanges(old: DeploymentNode, node: DeploymentNode): UncheckedChange[] {
  const usesAllChannels = ({ isOn, permissions }: User): boolean =>
    isOn &&
    permissions.some(
      ({ channels, commands }) => channels.includes('*') && commands.some((rule) => PUBSUB_GRANT.test(rule)),
    );
  return old.config.users.filter(usesAllChannels).flatMap(({ name, rules }) => {
    const user = node.config.users.find((each) => each.name === name);
    if (!user || usesAllChannels(user) || user.rules.join() !== rules.join()) return [];
    const at = node.lines?.get('acl-pubsub-default') ?? node.lines?.get(`user ${name}`) ?? node.at;
    return {
      text: `the ACL user ${name} loses the channels that acl-pubsub-default gave it, and needs &*`,
      at: [at],
    };
  });
}

/** A save can double the memory in use, and needs room for a second file. */
const HEADROOM = 2;
const LIMITS = [
  ['memoryLimit', 'the memory limit'],
  ['diskLimit', 'the size of the volume'],
  ['ephemeralLimit', 'the storage limit'],
] as const;

function limitChanges(old: RedisNode, node: RedisNode): UncheckedChange[] {
  return LIMITS.flatMap(([key, subject]) => {
    const limit = node[key];
    const enoughBytes = Math.min(
      old[key]?.bytes ?? Infinity,
      HEADROOM * node.config.maxmemoryBytes || Infinity,
    );
    return limit && limit.bytes < enoughBytes ? changeOf(subject, LOWER_LIMIT, limit.at) : [];
  });
}

/** The config of a Sentinel lacks the directives that are not simulated, so its lines are compared. */
function sentinelChanges(name: string, comparison: RolloutComparison): UncheckedChange[] {
  const { old, next, uncheckedItems } = comparison;
  const [before, after] = [old, next].map(
    ({ draft }: Side) => draft.sentinels.find(({ node }) => node.name === name)?.places,
  );
  return [...new Map([...(before ?? []), ...(after ?? [])])].flatMap(([key, { words, at }]) => {
    const [was, is] = [before, after].map((lines) =>
      lines
        ?.get(key)
        ?.words.slice(1)
        .map(({ text }) => text)
        .join(' '),
    );
    const directive = words[Number(/^sentinel$/i.test(words[0]!.text))]!.text.toLowerCase();
    if (was === is || SENTINEL_DIRECTIVE_COVERAGE.get(directive)?.class === 'irrelevant') return [];
    const rule = lookUp(PROCESS_RULES, directive);
    const byDefault = directiveValueIn(defaultRedisConfig(), directive);
    if (rule) return changeOf(directive, rule(was ?? byDefault, is ?? byDefault, null, comparison), at);
    return uncheckedItems.has(directive) || OPAQUE_FILE_DIRECTIVE.test(directive)
      ? changeOf(directive, REASONS.unknown, at)
      : [];
  });
}

/** An application can depend on these as soon as it is deployed. */
const USED_BY_APPLICATIONS = /^(?:user|requirepass|databases|loadmodule)$/;

/** `isUnapplied` tells whether a node goes on with the former value of a setting. */
export function nodeChanges(
  comparison: RolloutComparison,
  isUnapplied: (node: string, setting: string) => boolean,
): UncheckedChange[] {
  const { redis, sentinels } = comparison.next.deployment;
  return [...redis, ...sentinels].flatMap((node) => {
    const old = nodeIn(comparison.old.deployment, node.name);
    if (old?.kind !== node.kind) return [];
    const servers = old.kind === 'redis' && node.kind === 'redis' ? ([old, node] as const) : null;
    const removed = settingChangesOf(node, old);
    const changes = settingChangesOf(old, node).map(({ name, at }) => ({
      name,
      at: at === node.at ? removed.find((each) => each.name === name)!.at : at,
    }));
    // The settings have only the last of these lines.
    changes.push({
      name: 'loadmodule',
      at: node.lines?.get('loadmodule') ?? old.lines?.get('loadmodule') ?? node.at,
    });
    const settings = changes.flatMap(({ name, at }) => {
      const [directive = '', user = ''] = name.split(' ');
      const own =
        directive === 'user'
          ? whyUser(user, old, node)
          : servers && whyDirective(directive, ...servers, comparison);
      const isMissed =
        USED_BY_APPLICATIONS.test(directive) &&
        (directive === 'user' || removed.some((each) => each.name === name)) &&
        isUnapplied(node.name, name) &&
        (directive !== 'user' || isNeededByLogin(user, old, node, comparison));
      const reason = isMissed
        ? 'applications may rely on that, but the running nodes keep the former config'
        : null;
      return changeOf(directive === 'user' ? `the ACL user ${user}` : directive, own ?? reason, at);
    });
    return [
      ...settings,
      ...channelChanges(old, node),
      ...(servers ? limitChanges(...servers) : sentinelChanges(node.name, comparison)),
    ];
  });
}
