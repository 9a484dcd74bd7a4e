/** Answers questions about a server's version from the table in versionTable.ts. */

import type { RedisConfig } from '../../../../models/redis/config/config.ts';
import { secondConnectionOf } from '../../../../models/redis/replication/secondConnection.ts';
import type { RdbSupport, ServerTraits } from '../../../../models/serverTraits.ts';
import { memoizeText } from '../../../util/memoize.ts';
import type { Deployment, RedisNode, SentinelNode } from '../deployment.ts';
import { formatVersion, type ServerVersion, SIMULATED_VERSION } from './serverVersion.ts';
import {
  FEATURES,
  type Feature,
  type FeatureName,
  FIRST_VALKEY_VERSION,
  type FirstVersions,
  KNOWN_RELEASES,
  RDB_FORMATS,
  SERIES_WITH_KNOWN_DIRECTIVES,
} from './versionTable.ts';

const numbersOf = memoizeText((version): readonly number[] => version.split('.').map(Number));

/** Whether `version` is `from` or later. Missing parts count as the latest: `7` means 7.4. */
export function isAtLeast(version: readonly number[], from: string): boolean {
  for (const [index, wanted] of numbersOf(from).entries()) {
    const part = version[index];
    if (part === undefined || part > wanted) return true;
    if (part < wanted) return false;
  }
  return true;
}

export const releasesOf = memoizeText((list): readonly string[] => list.split(', '));

/** Whether `version` has a change that came with these releases: see {@link FirstVersions}. */
function hasReached(version: readonly number[], list: string): boolean {
  const releases = releasesOf(list);
  const isInSeriesOf = (release: string): boolean =>
    version.slice(0, 2).every((part, index) => part === numbersOf(release)[index]);
  return isAtLeast(version, releases.find(isInSeriesOf) ?? releases.at(-1)!);
}

export function hasFeature({ product, version }: ServerVersion, since: FirstVersions): boolean {
  return since[product] !== '' && hasReached(version, since[product]);
}

/** Whether the server is the given Redis version or later. Every Valkey version counts as later. */
export function isVersionAtLeast(server: ServerVersion | undefined, redis: string): boolean {
  return hasFeature(server ?? SIMULATED_VERSION, { redis, valkey: FIRST_VALKEY_VERSION });
}

/** Whether the server has a feature of the table. A server without a version is Redis 7.0.15. */
export function serverHas(server: ServerVersion | undefined, name: FeatureName): boolean {
  const feature: Feature = FEATURES[name];
  const known = server ?? SIMULATED_VERSION;
  return (
    hasFeature(known, feature) && (feature.until === undefined || !hasReached(known.version, feature.until))
  );
}

/** Whether a Sentinel exits at its start, because it cannot save its state. */
export function refusesConfigFile({ configFile, hasClosedFolder, server }: SentinelNode): boolean {
  return configFile === 'read-only' || (hasClosedFolder === true && serverHas(server, 'needsWritableFolder'));
}

export function usesDualChannel(replica: RedisNode, master: RedisNode): boolean {
  const withTraits = ({ server, config }: RedisNode) => ({ traits: traitsOf(server), config });
  return secondConnectionOf(withTraits(replica), withTraits(master)) === 'dual-channel';
}

/** A sentence that names the version of a node on which a protocol property does not hold. Null if there is none. */
export function knownViolationOf(
  property: string,
  { sentinels }: Pick<Deployment, 'sentinels'>,
): string | null {
  for (const [name, { violates, text }] of Object.entries<Feature>(FEATURES)) {
    if (violates !== property) continue;
    const server = sentinels.find((node) => serverHas(node.server, name as FeatureName))?.server;
    if (server !== undefined) return `Real ${formatVersion(server)} violates ${property}. ${text}`;
  }
  return null;
}

/** The release that a version stands for: the newest known one that matches, or else the first of its series. */
function releaseOf({ product, version }: ServerVersion): string {
  const matches = (release: string) =>
    version.every((part, index) => part === Number(release.split('.')[index]));
  return KNOWN_RELEASES[product].findLast(matches) ?? [...version, 0, 0].slice(0, 3).join('.');
}

/** The major and minor version that a version stands for, such as Redis 8.8 for `redis:8`. */
export function seriesOf(server: ServerVersion): ServerVersion {
  return { ...server, version: releaseOf(server).split('.').slice(0, 2).map(Number) };
}

/** The newest known series of the same product. */
export const newestKnownOf = ({ product }: ServerVersion): ServerVersion =>
  seriesOf({ product, version: [] });

export function isNewerThanKnown(server: ServerVersion): boolean {
  return !isAtLeast(newestKnownOf(server).version, seriesOf(server).version.join('.'));
}

/** Whether a tag, such as `latest` or the current major version, can stand for a series that is not yet known. */
export function isFloating(server: ServerVersion): boolean {
  return server.version.length < 2 && isAtLeast(server.version, String(newestKnownOf(server).version[0]));
}

/** Whether the tables have all directives, values and commands of the version, so that it refuses any other. */
export function hasKnownDirectives(server: ServerVersion = SIMULATED_VERSION): boolean {
  const series = seriesOf(server).version.join('.');
  return !isFloating(server) && SERIES_WITH_KNOWN_DIRECTIVES[server.product].includes(series);
}

/** The flags that the models get for a server or Sentinel. */
export function traitsOf(server: ServerVersion = SIMULATED_VERSION): ServerTraits {
  return {
    product: server.product,
    release: releaseOf(server),
    rdb: undefined,
    primaryNames: serverHas(server, 'primaryNames'),
    infoServerMode: serverHas(server, 'infoServerMode'),
    infoReplicaType: serverHas(server, 'infoReplicaType'),
    infoReplicaIoThread: serverHas(server, 'infoReplicaIoThread'),
    rdbChannel: serverHas(server, 'rdbChannel'),
    dualChannel: serverHas(server, 'dualChannel'),
    savesRdbInThread: serverHas(server, 'savesRdbInThread'),
    clientSetInfo: serverHas(server, 'clientSetInfo'),
    failoverCommand: serverHas(server, 'failoverCommand'),
    coordinatedFailover: serverHas(server, 'coordinatedFailover'),
    alwaysAbortsFailover: serverHas(server, 'alwaysAbortsFailover'),
    keepsOldDownReports: serverHas(server, 'keepsOldDownReports'),
    limitsRelayedHellos: serverHas(server, 'limitsRelayedHellos'),
    reportsMissingLink: serverHas(server, 'reportsMissingLink'),
    keepsConnectionsOnAclLoad: serverHas(server, 'keepsConnectionsOnAclLoad'),
    raisesSoftLimit: serverHas(server, 'raisesSoftLimit'),
    keepsReplacedSentinels: !serverHas(server, 'forgetsReplacedSentinels'),
    keepsResolvedAddresses: !serverHas(server, 'resolvesOnReconnect'),
    keepsConnectionsOnNewAuth: !serverHas(server, 'reconnectsOnNewAuth'),
    copiesStreamPerReplica: !serverHas(server, 'sharedReplicationBuffer'),
    forgetsHistoryOnRestart: !serverHas(server, 'masterRestoresHistory'),
    forgetsHistoryBeforeSync: !serverHas(server, 'keepsHistoryDuringSync'),
    ignoresReplicaDiskErrors: !serverHas(server, 'replicaExitsOnDiskError'),
    queuesWhenFull: serverHas(server, 'queuesWhenFull'),
    keepsSavedPages: !serverHas(server, 'releasesSavedPages'),
  };
}

/** The format that a master falls back to for the oldest replicas. */
const NEGOTIATED_RDB_FORMAT = 11;

/** The RDB formats that a version loads, of which it saves the last. Empty if the version is unknown. */
export function rdbFormatsOf(server: ServerVersion | undefined): number[] {
  if (server === undefined || isNewerThanKnown(server)) return [];
  return RDB_FORMATS.filter((since) => hasFeature(server, since)).map(({ format }) => format);
}

/** Undefined if the version is unknown. With `rdb-version-check relaxed`, a load succeeds unless the data has new types. */
export function rdbSupportOf({ server, config }: RedisNode): RdbSupport | undefined {
  if (config.unmodelled['rdb-version-check']?.toLowerCase() === 'relaxed') return undefined;
  const loads = rdbFormatsOf(server);
  if (loads.length === 0) return undefined;
  const negotiates = serverHas(server, 'negotiatesRdbFormat');
  return { sends: negotiates ? NEGOTIATED_RDB_FORMAT : loads.at(-1)!, loads, checksBeforeFlush: negotiates };
}

/** The flags of a data server, whose configuration can bring back the words of Redis. */
export function serverTraitsOf(node: RedisNode): ServerTraits {
  const { server, config } = node;
  const isCompatible = config.unmodelled['extended-redis-compatibility']?.toLowerCase() === 'yes';
  // Unlike a spread, this keeps the hidden class that V8 has given the traits.
  return Object.assign(
    traitsOf(server),
    { rdb: rdbSupportOf(node) },
    isCompatible && { infoServerMode: false },
  );
}

/** Applies the version's defaults where they differ from those of 7.0.15. */
export function applyVersionDefaults(config: RedisConfig, server: ServerVersion | undefined): void {
  if (!serverHas(server, 'redis7Defaults')) {
    config.replDisklessSync = false;
    config.shutdownTimeoutSec = 0;
    config.unmodelled['acl-pubsub-default'] = 'allchannels';
    config.unmodelled['enable-debug-command'] = 'yes';
  }
  if (serverHas(server, 'valkey8Defaults')) {
    config.replicaLazyFlush = true;
    config.replBacklogSizeBytes = 10_485_760;
  }
}

/** Whether the server keeps an unknown directive for a module to claim. */
export function defersToModules(server: ServerVersion | undefined, directive: string): boolean {
  return serverHas(server, directive.includes('.') ? 'dottedModuleDirectives' : 'anyModuleDirectives');
}

/** Whether a Sentinel resolves hostnames only when it reads its file, and uses the addresses afterwards. */
export function resolvesHostnamesOnce(server: ServerVersion | undefined): boolean {
  return !serverHas(server, 'sentinelHostnames');
}

const REPLICA_DIRECTIVES =
  /(?<![\w.-])(?:replicaof|min-replicas-(?:to-write|max-lag)|replica-(?:announce-ip|announce-port|priority|read-only|serve-stale-data))(?![\w.-])/g;

/**
 * Rewrites `replica` directive names in `text` to `slave` if any server is older than Redis 5 and would
 * reject them. Later versions accept both.
 */
export function withCompatibleDirectiveNames(
  servers: readonly (ServerVersion | undefined)[],
  text: string,
): string {
  if (servers.every((server) => serverHas(server, 'replicaNames'))) return text;
  return text.replace(REPLICA_DIRECTIVES, (name) => name.replace('replica', 'slave'));
}
