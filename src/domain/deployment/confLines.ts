/** Configurations as the lines of their files: those that differ from what a file without them would say. */
import type { User } from '../../../models/acl/user.ts';
import { defaultRedisConfig, type RedisConfig } from '../../../models/redis/config.ts';
import { allDirectives } from '../../../models/redis/directives.ts';
import {
  defaultMonitoredMaster,
  defaultSentinelConfig,
  type MonitoredMaster,
} from '../../../models/sentinel/config.ts';
import { quotedText } from '../../util/text/quotedWords.ts';
import type { RedisNode, SentinelNode } from './deployment.ts';
import { setDefaults } from './versions.ts';

const line = (...words: readonly (string | number)[]) =>
  words
    .map(String)
    .map((word) => (/^[^\s"'#]+$/.test(word) ? word : quotedText(word)))
    .join(' ');
const yesNo = (value: boolean) => (value ? 'yes' : 'no');

/** What people look for first; the others follow in the order of Redis's own table. */
const FIRST = [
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
const placeOf = (name: string) => (FIRST.indexOf(name) + FIRST.length + 1) % (FIRST.length + 1);

const userLine = ({ name, rules }: User) => line('user', name, ...rules);

/** Directives that are no part of the table: they were remembered as they stood there. */
function rememberedLines({ unmodelled }: RedisConfig, known: ReadonlySet<string>): string[] {
  const others = Object.entries(unmodelled).filter(([name]) => !known.has(name));
  return others.flatMap(([name, lines]) => lines.split('\n').map((rest) => `${name} ${rest}`));
}

/** Protected mode is off unless a line says otherwise, as in the official images. */
export function redisLines({ config, server }: RedisNode): string[] {
  const usual = { ...defaultRedisConfig(), protectedMode: false };
  setDefaults(usual, server);
  const before = new Map(allDirectives(usual).map(([name, words]) => [name, words.join(' ')]));
  const changed = allDirectives(config).filter(([name, words]) => before.get(name) !== words.join(' '));
  // Users stand in lines of their own, wherever they were written.
  const shown = config.users.length === 0 ? changed : changed.filter(([name]) => name !== 'aclfile');
  shown.sort(([a], [b]) => placeOf(a) - placeOf(b));
  return [
    ...shown.map(([name, words]) => line(name, ...words)),
    ...config.renamedCommands.map(([command, name]) => line('rename-command', command, name)),
    ...rememberedLines(config, new Set(before.keys())),
    ...config.users.map(userLine),
  ];
}

type Option<Of> = readonly [directive: string, words: (of: Of) => readonly (string | number)[]];

const MASTER_OPTIONS: readonly Option<MonitoredMaster>[] = [
  ['down-after-milliseconds', ({ downAfterMs }) => [downAfterMs]],
  ['failover-timeout', ({ failoverTimeoutMs }) => [failoverTimeoutMs]],
  ['parallel-syncs', ({ parallelSyncs }) => [parallelSyncs]],
  ['auth-user', ({ authUser }) => [authUser]],
  ['auth-pass', ({ authPass }) => [authPass]],
  ['master-reboot-down-after-period', ({ masterRebootDownAfterMs }) => [masterRebootDownAfterMs]],
  ['notification-script', ({ notificationScript }) => [notificationScript]],
  ['client-reconfig-script', ({ clientReconfigScript }) => [clientReconfigScript]],
  ['config-epoch', ({ configEpoch }) => [configEpoch]],
  ['leader-epoch', ({ leaderEpoch }) => [leaderEpoch]],
];

function masterLines(master: MonitoredMaster): string[] {
  const { name, host, port, quorum, renamedCommands, knownReplicas, knownSentinels } = master;
  const usual = defaultMonitoredMaster(name, host, port, quorum);
  const options = MASTER_OPTIONS.filter(([, words]) => words(master).join() !== words(usual).join());
  return [
    line('sentinel', 'monitor', name, host, port, quorum),
    ...options.map(([directive, words]) => line('sentinel', directive, name, ...words(master))),
    ...Object.entries(renamedCommands).map((pair) => line('sentinel', 'rename-command', name, ...pair)),
    ...knownReplicas.map((known) =>
      line('sentinel', `known-${known.isAlias ? 'slave' : 'replica'}`, name, known.host, known.port),
    ),
    ...knownSentinels.map((known) =>
      line('sentinel', 'known-sentinel', name, known.host, known.port, known.runId),
    ),
  ];
}

const SENTINEL_OPTIONS: readonly Option<SentinelNode['config']>[] = [
  ['port', ({ port }) => [port]],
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

export function sentinelLines({ config }: SentinelNode): string[] {
  const usual = defaultSentinelConfig();
  const options = SENTINEL_OPTIONS.filter(([, words]) => words(config).join() !== words(usual).join());
  return [
    ...options.map(([directive, words]) => `${directive} ${line(...words(config))}`),
    ...config.users.map(userLine),
    ...config.masters.flatMap(masterLines),
  ];
}
