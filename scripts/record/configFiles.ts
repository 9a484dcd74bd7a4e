/**
 * Renders parsed configurations as redis.conf and sentinel.conf lines, with hostnames replaced by addresses.
 */

import { defaultRedisConfig, type RedisConfig } from '../../models/redis/config/config.ts';
import { canonicalDirective, getDirectives } from '../../models/redis/config/directives.ts';
import type { MonitoredMaster, SentinelConfig } from '../../models/sentinel/config.ts';
import { outputLimitLines } from '../../src/domain/deployment/config/formatConf.ts';
import type { ServerVersion } from '../../src/domain/deployment/versions/serverVersion.ts';
import { supportsName } from '../../src/domain/deployment/versions/versionSupport.ts';
import { applyVersionDefaults } from '../../src/domain/deployment/versions/versions.ts';

/** Returns the real address for a hostname. An unknown hostname is returned unchanged. */
export type ResolveHost = (host: string) => string;

/** The settings that the recorder chooses for a process: its socket, working directory and bind address. */
export interface ProcessLocation {
  readonly socketPath: string;
  readonly folder: string;
  /** The address to listen on and connect from. Null for all addresses. */
  readonly bind: string | null;
}

const RECORDER_DIRECTIVES = new Set([
  'aclfile',
  'bind',
  'bind-source-addr',
  'daemonize',
  'dir',
  'include',
  'loadmodule',
  'logfile',
  'pidfile',
  'port',
  'proc-title-template',
  'replicaof',
  'supervised',
  'syslog-enabled',
  'unixsocket',
  'unixsocketperm',
]);

function quote(text: string): string {
  return `"${text.replace(/[\\"]/g, '\\$&').replace(/\n/g, '\\n')}"`;
}

function locationLines(port: number, { socketPath, folder, bind }: ProcessLocation): string[] {
  return [
    `port ${port}`,
    `dir ${quote(folder)}`,
    `unixsocket ${quote(socketPath)}`,
    ...(bind === null ? [] : [`bind ${bind}`, `bind-source-addr ${bind}`]),
  ];
}

/** Returns the directives that differ from that version's defaults, plus those that CONFIG GET does not list. */
function changedLines(config: RedisConfig, server: ServerVersion | undefined): string[] {
  const defaultConfig = defaultRedisConfig();
  applyVersionDefaults(defaultConfig, server);
  const defaults = new Map(getDirectives(defaultConfig, '*'));
  const changed = getDirectives(config, '*').filter(
    ([name, value]) =>
      canonicalDirective(name) === name && !RECORDER_DIRECTIVES.has(name) && value !== defaults.get(name),
  );
  return [
    ...changed.flatMap(([name, value]) =>
      name === 'client-output-buffer-limit' ? outputLimitLines(config) : `${name} ${quote(value)}`,
    ),
    ...config.renamedCommands.map(([command, name]) => `rename-command ${command} ${quote(name)}`),
    ...config.users.map(({ name, rules }) => ['user', name, ...rules].map(quote).join(' ')),
    ...(config.replRdbChannel ? [] : ['repl-rdb-channel no']),
    `key-load-delay ${config.keyLoadDelayUs}`,
    `loading-process-events-interval-bytes ${config.loadingProcessEventsIntervalBytes}`,
  ];
}

export function redisConfLines(
  config: RedisConfig,
  location: ProcessLocation,
  resolve: ResolveHost,
  server?: ServerVersion,
): string[] {
  const { replicaof } = config;
  return [
    ...locationLines(config.port, location),
    // The timeline may use DEBUG SLEEP.
    'enable-debug-command yes',
    ...changedLines(
      { ...config, replicaAnnounceIp: config.replicaAnnounceIp && resolve(config.replicaAnnounceIp) },
      server,
    ),
    ...(replicaof === null ? [] : [`replicaof ${resolve(replicaof.host)} ${replicaof.port}`]),
  ];
}

function masterLines(master: MonitoredMaster, resolve: ResolveHost): string[] {
  const { name } = master;
  const set = (option: string, value: string | number) => `sentinel ${option} ${name} ${value}`;
  return [
    set('monitor', `${resolve(master.host)} ${master.port} ${master.quorum}`),
    set('down-after-milliseconds', master.downAfterMs),
    set('failover-timeout', master.failoverTimeoutMs),
    set('parallel-syncs', master.parallelSyncs),
    ...(master.masterRebootDownAfterMs === 0
      ? []
      : [set('master-reboot-down-after-period', master.masterRebootDownAfterMs)]),
    ...(master.authPass === '' ? [] : [set('auth-pass', quote(master.authPass))]),
    ...(master.authUser === '' ? [] : [set('auth-user', quote(master.authUser))]),
    ...(master.configEpoch === 0 ? [] : [set('config-epoch', master.configEpoch)]),
    ...(master.leaderEpoch === 0 ? [] : [set('leader-epoch', master.leaderEpoch)]),
    ...Object.entries(master.renamedCommands).map(([from, to]) => set('rename-command', `${from} ${to}`)),
    ...master.knownReplicas.map(({ host, port }) => set('known-replica', `${resolve(host)} ${port}`)),
    ...master.knownSentinels.map(({ host, port, runId }) =>
      set('known-sentinel', `${resolve(host)} ${port} ${runId}`),
    ),
  ];
}

export function sentinelConfLines(
  config: SentinelConfig,
  location: ProcessLocation,
  resolve: ResolveHost,
): string[] {
  const yesNo = (on: boolean) => (on ? 'yes' : 'no');
  return [
    ...locationLines(config.port, location),
    ...(config.requirepass === '' ? [] : [`requirepass ${quote(config.requirepass)}`]),
    `sentinel resolve-hostnames ${yesNo(config.resolveHostnames)}`,
    `sentinel announce-hostnames ${yesNo(config.announceHostnames)}`,
    `sentinel deny-scripts-reconfig ${yesNo(config.denyScriptsReconfig)}`,
    ...(config.myId === '' ? [] : [`sentinel myid ${config.myId}`]),
    ...(config.currentEpoch === 0 ? [] : [`sentinel current-epoch ${config.currentEpoch}`]),
    ...(config.announceIp === null ? [] : [`sentinel announce-ip ${quote(resolve(config.announceIp))}`]),
    ...(config.announcePort === 0 ? [] : [`sentinel announce-port ${config.announcePort}`]),
    ...(config.sentinelUser === '' ? [] : [`sentinel sentinel-user ${quote(config.sentinelUser)}`]),
    ...(config.sentinelPass === '' ? [] : [`sentinel sentinel-pass ${quote(config.sentinelPass)}`]),
    ...config.masters.flatMap((master) => masterLines(master, resolve)),
  ];
}

/**
 * Drops the directives that this server version does not know; a server older than 7.0 would refuse to start
 * with them.
 */
export function filterSupportedLines(server: ServerVersion, lines: readonly string[]): string[] {
  return lines.filter((line) => supportsName(server, 'redis.conf', line.split(' ')[0]!) !== false);
}
