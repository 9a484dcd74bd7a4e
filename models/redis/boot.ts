/** Start-up: which files are read, and what replication identity comes out of them (R-RST-1 to R-RST-5, R-AOF-7). */

import type { Snapshot } from '../commands.ts';
import { createTable } from '../connectionTable.ts';
import type { Host } from '../process.ts';
import { drawFrom, drawHexId } from '../random.ts';
import { commandNames } from '../renaming.ts';
import { logStart } from '../serverLog.ts';
import { canLoadRdb, DEFAULT_TRAITS } from '../serverTraits.ts';
import { loopsPerSecond, tickMs, unixSeconds } from './clock.ts';
import { cloneRedisConfig, type RedisConfig } from './config/config.ts';
import { findRepeatedModule, modulesOf } from './config/modules.ts';
import { noCounts } from './counts.ts';
import { createKeyspace, loadSnapshot, populate, snapshotSize, takeSnapshot, writesIn } from './keyspace.ts';
import { beginLoad, rdbFormatError } from './load.ts';
import { log } from './log.ts';
import { createAof, setRewriteMark } from './persistence/aof.ts';
import { timeLoad } from './persistence/loadTiming.ts';
import { createBacklog } from './replication/backlog.ts';
import { createLink } from './replication/link.ts';
import { applyWrite } from './replication/stream.ts';
import type { RedisDisk, RedisSpec } from './spec.ts';
import { isReplica, NO_REPLID, type RedisState } from './state.ts';

/** The delay from the start of the event loop to the first tick. */
const FIRST_TICK_US = 1_000;
/** What a tick costs beyond its period: 1 s jobs come every 1.002 to 1.0045 s (R-CLK-2). */
const TICK_COST_US = { min: 200, max: 450 };

export function bootServer(spec: RedisSpec, disk: RedisDisk, host: Host): RedisState {
  const state = createState(spec, disk, host);
  if (state.limits?.dataFolder === 'tmpfs') disk.rdb = disk.aof = null;
  logStart(host, state.traits, state.config.port, isReplica(state) ? 'S' : 'M');
  log(state, host, '# Server initialized');
  if (spec.addedModules !== undefined && !loadModules(state, spec.addedModules, host)) return state;
  if (isReplica(state)) state.link.phase = 'connect';
  if (!disk.booted) {
    if (state.config.appendonly) logNewAof(state, host);
    loadDataset(state, spec);
  }
  disk.booted = true;
  startLoad(state, host);
  return state;
}

/**
 * Loads the modules of the config and of the command line. False if one is named twice, which ends the
 * server. The config gets them all, because CONFIG REWRITE saves every loaded module.
 */
function loadModules(state: RedisState, added: readonly string[], host: Host): boolean {
  const modules = [...modulesOf(state.config), ...added];
  if (added.length > 0) state.config.unmodelled.loadmodule = modules.join('\n');
  const repeated = findRepeatedModule(modules);
  if (repeated === undefined) return true;
  abortStart(state, host, `Can't load module from ${repeated}: server aborting`);
  return false;
}

function abortStart(state: RedisState, host: Host, message: string): void {
  log(state, host, `# ${message}`);
  host.announce('fatal-config', message);
  state.exited = true;
  host.exit(1);
}

function loadDataset(state: RedisState, spec: RedisSpec): void {
  if (isReplica(state)) return;
  populate(state.keyspace, spec.dataset.keys, spec.dataset.valueBytes, spec.dataset.storedValueBytes);
  if (state.config.appendonly) state.disk.aof = createAof(state, takeSnapshot(state.keyspace));
}

/** Reads the AOF if it is on, else the RDB; with AOF on the RDB is ignored even if there is no AOF (R-AOF-7, R-RST-6). */
function startLoad(state: RedisState, host: Host): void {
  const { disk, config } = state;
  disk.loaded = config.appendonly ? 'aof' : disk.rdb;
  const format = (config.appendonly ? disk.aof : disk.rdb)?.format;
  if (!canLoadRdb(state.traits.rdb, format)) {
    abortStart(state, host, rdbFormatError(format!));
  } else if (config.appendonly) {
    disk.aof ??= createAof(state, takeSnapshot(state.keyspace));
    const { base, commands, commandBytes } = disk.aof;
    disk.aof.writtenWallUs = disk.aof.writtenWallUs.map((us) => Math.min(us, host.wallUs));
    const keys = commands.reduce((sum, command) => sum + writesIn(command, base), 0);
    loadFile(state, host, base, { bytes: commandBytes, keys });
  } else if (disk.rdb !== null) {
    loadFile(state, host, disk.rdb.snapshot, null);
  } else {
    ready(state, host);
  }
}

function ready(state: RedisState, host: Host): void {
  log(state, host, '* Ready to accept connections');
  host.announce('ready', '');
}

/** Begins to load a snapshot and, for an AOF, the `tail` of commands behind it. */
function loadFile(
  state: RedisState,
  host: Host,
  snapshot: Snapshot,
  tail: { readonly bytes: number; readonly keys: number } | null,
): void {
  const rdb = { bytes: snapshot.rdbBytes, keys: snapshotSize(snapshot) };
  if (beginLoad(state, host, 'boot', snapshot, timeLoad(state, rdb, tail))) finishBootLoad(state, host);
}

/** Ends the load at start-up: installs the data and, from an RDB, the replication history. */
export function finishBootLoad(state: RedisState, host: Host): void {
  if (state.config.appendonly) {
    const aof = state.disk.aof!;
    loadSnapshot(state.keyspace, aof.base);
    for (const command of aof.commands) applyWrite(state, host, command);
    state.persistence.aof = 'on';
    setRewriteMark(state);
  } else if (state.disk.rdb !== null) {
    loadSnapshot(state.keyspace, state.disk.rdb.snapshot);
    restoreHistory(state);
  }
  logLoaded(state, host);
  ready(state, host);
}

function logNewAof(state: RedisState, host: Host): void {
  log(state, host, '* Creating AOF base file appendonly.aof.1.base.rdb on server start');
  log(state, host, '* Creating AOF incr file appendonly.aof.1.incr.aof on server start');
}

function logLoaded(state: RedisState, host: Host): void {
  const { config } = state;
  if (config.appendonly && state.isNew) return;
  const secondsText = ((host.nowUs - state.startedUs) / 1_000_000).toFixed(3);
  log(
    state,
    host,
    `* DB loaded from ${config.appendonly ? 'append only file' : 'disk'}: ${secondsText} seconds`,
  );
}

/**
 * R-RST-2: a replica takes the RDB's replication ID and offset as its own, and a master as its previous ID
 * (replid2).
 */
function restoreHistory(state: RedisState): void {
  const repl = state.disk.rdb?.repl;
  if (repl === null || repl === undefined) return;
  if (!isReplica(state) && state.traits.forgetsHistoryOnRestart) return;
  state.offset = repl.offset;
  if (isReplica(state)) {
    state.replId = repl.replId;
    state.link.cached = { replId: repl.replId, offset: repl.offset };
  } else {
    state.replId2 = repl.replId;
    state.secondOffset = repl.offset + 1;
    state.backlog = createBacklog(repl.offset + 1);
  }
}

/** The config at a start: that of the files, with `replicaof` as a start script sets it (`told`). */
function configAtBoot({ config: first, told }: RedisSpec, disk: RedisDisk): RedisConfig {
  const config = cloneRedisConfig(disk.config ?? first);
  if (!disk.booted) return config;
  if (told === 'at-each-start') config.replicaof = first.replicaof;
  else if (told === 'once' && disk.config === null) config.replicaof = null;
  return config;
}

function createState(spec: RedisSpec, disk: RedisDisk, host: Host): RedisState {
  const config = configAtBoot(spec, disk);
  const deployedUsers = config.aclFile && config.users;
  if (deployedUsers) config.users = disk.users ?? deployedUsers;
  const now = unixSeconds(host);
  const idRandom = host.stream('id');
  return {
    traits: spec.traits ?? DEFAULT_TRAITS,
    machine: spec.machine,
    configFile: spec.configFile,
    literalCron: spec.literalCron,
    config,
    disk,
    deployedUsers,
    slowlog: [],
    counts: noCounts(),
    isNew: !disk.booted,
    runId: drawHexId(idRandom),
    idRandom,
    diskRandom: host.stream('disk'),
    startedUs: host.nowUs,
    commandNames: config.renamedCommands.length === 0 ? null : commandNames(config.renamedCommands),
    exited: false,
    keyspace: createKeyspace(),
    keyRandom: null,
    areKeysObserved: false,
    limits: spec.limits,
    roomBytes: -1,
    isFull: false,
    evicted: new Set(),
    clients: createTable(),
    channels: new Map(),
    shardChannels: new Map(),
    outputBuffers: new Map(),
    scripts: new Map(),
    scriptRandom: 0x1234abcd330e,
    patterns: new Map(),
    link: createLink(),
    replicas: [],
    replId: drawHexId(idRandom),
    replId2: NO_REPLID,
    secondOffset: -1,
    offset: 0,
    backlog: null,
    streamDatabase: 0,
    selectNext: true,
    noReplicasSinceSec: now,
    goodReplicas: 0,
    fenced: false,
    syncFull: 0,
    syncPartialOk: 0,
    syncPartialErr: 0,
    forks: 0,
    child: null,
    load: null,
    save: undefined,
    persistence: {
      dirty: 0,
      dirtyMark: 0,
      lastSaveSec: now,
      lastSaveTrySec: 0,
      lastSaveOk: true,
      aof: 'off',
      aofWriteOk: true,
      aofUnwritten: [],
      aofPending: [],
      aofPendingWallUs: [],
      aofRewriteAtBytes: Number.POSITIVE_INFINITY,
      rewriteScheduled: false,
      rewriteFailures: 0,
      rdbCopiedBytes: 0,
      aofCopiedBytes: 0,
      rewriteNotBeforeUs: 0,
    },
    cron: {
      nextUs: host.nowUs + FIRST_TICK_US,
      periodUs: tickMs(config.hz) * 1000 + drawFrom(host.stream('cron'), TICK_COST_US),
      loops: 0,
      loopsPerSecond: loopsPerSecond(config.hz),
      replicationLoops: 0,
      dueLoops: 0,
      resumedLoops: -1,
    },
    shutdown: { phase: 'none', save: null, now: false, force: false, deadlineWallUs: 0, clients: [] },
    pauses: { clientUs: 0, clientAll: false, shutdownUs: 0, failoverUs: 0 },
    failover: { phase: 'none', host: null, port: 0, force: false, deadlineUs: Number.POSITIVE_INFINITY },
    batch: null,
    isInScript: false,
    held: [],
    waiting: [],
    readyKeys: new Set(),
    watching: [],
    dismissed: [],
    unblocked: [],
    rescheduleNeeded: true,
  };
}
