/** Compares the forecast of each server with its `maxmemory`, its container and its volume. */

import { chargedMemory, type MemoryAccount } from '../../../models/redis/memory/memoryAccount.ts';
import { type DiskAccount, diskBytes } from '../../../models/redis/persistence/diskAccount.ts';
import type { ServerLimits } from '../../../models/redis/spec.ts';
import type { Position } from '../../util/parsing/diagnostic.ts';
import { formatBytes } from '../../util/text/format.ts';
import type { RedisNode } from '../deployment/deployment.ts';
import { isVolatile, keptKeysOf, persistentKeysOf, unevictableKeysOf } from './eviction.ts';
import {
  chargedEstimate,
  isBorderline,
  type MemoryEstimate,
  toleranceBytes,
  usedEstimate,
} from './memoryError.ts';
import {
  capacityOf,
  forecastResources,
  type MemoryPhase,
  mayBeMaster,
  peersOf,
  withKeys,
} from './resourceForecast.ts';
import { withData } from './runConditions.ts';
import type { Scenario } from './scenario.ts';
import { serverMachineOf } from './snapshotCosts.ts';
import { KEYS_EXPIRE } from './workloadSettings.ts';

export interface Shortage {
  readonly rule: 'memory-limit' | 'disk-limit';
  readonly effect: 'OOM' | 'eviction' | 'kill' | 'full-disk';
  /**
   * `certain` follows from what is stated, and `undecided` may, within the error of the estimate or depending on `notChecked`.
   * `likely` needs the data to grow, and `possible` also needs an assumed load.
   */
  readonly certainty: 'certain' | 'undecided' | 'likely' | 'possible';
  readonly notChecked?: string;
  readonly node: RedisNode;
  /** A position, or a directive of the node. */
  readonly at: Position | string;
  /** One sentence, with the figures. */
  readonly message: string;
  readonly fix: string;
}

type FoundShortage = Omit<Shortage, 'rule' | 'node'> | null;

/** For a warning about a server that is full, if no load is stated. */
const LIGHT_LOAD_BYTES_PER_SECOND = 100_000;
/** A full cache sits at its limit, so a smaller excess may be an error of the estimate. */
const EVICTION_TOLERANCE = 0.1;
/** An AOF that takes longer than this to load before its rewrite is due counts as never rewritten. */
const MAX_REPLAY_SEC = 600;
const ADVISED_MARGIN = 1.25;
const MEGABYTE = 2 ** 20;

const PART_NAMES: Readonly<Record<keyof MemoryAccount | keyof DiskAccount, string>> = {
  data: 'data',
  backlog: 'backlog',
  buffers: 'output buffers',
  secondCopy: 'second copy',
  copyOnWrite: 'copy-on-write',
  files: 'files in memory',
  snapshot: 'snapshot',
  aof: 'AOF',
  temporary: 'temporary copy',
};

const PHASES: Readonly<Record<MemoryPhase, readonly [when: string, otherFix: string]>> = {
  steady: ['', ''],
  saving: [' while it saves', ''],
  fork: [' during a full resync', ''],
  resync: [' during a full resync', ''],
  swapdb: [' while it loads with swapdb', ', or set repl-diskless-load disabled'],
  stalled: [' while its replicas do not read', ', or lower client-output-buffer-limit replica'],
};

function partsText(account: MemoryAccount | DiskAccount): string {
  const parts = Object.entries(account).flatMap(([part, bytes]) =>
    bytes < MEGABYTE ? [] : `${PART_NAMES[part as keyof typeof PART_NAMES]} ${formatBytes(bytes)}`,
  );
  return parts.length === 0 ? '' : ` (${parts.join(', ')})`;
}

const advised = (bytes: number): string => formatBytes(ADVISED_MARGIN * bytes);

function estimateText({ bytes, minBytes, maxBytes }: MemoryEstimate): string {
  return `an estimated ${formatBytes(bytes)} (${formatBytes(minBytes)} to ${formatBytes(maxBytes)})`;
}

function usedBy(scenario: Scenario, node: RedisNode, keys: number): MemoryEstimate {
  const sized = withKeys(scenario, keys);
  return usedEstimate(sized, node, forecastResources(sized, node).memory.steady);
}

const STATE_EXPIRY = `Pass --change ${KEYS_EXPIRE}=yes, no or a percentage.`;

function isExpiryUnknown({ dataset, workload }: Scenario, node: RedisNode): boolean {
  return isVolatile(node) && dataset.keys > 0 && workload?.expiringPercent === undefined;
}

/** An expiry takes memory, so this gives the upper estimate. */
function withExpiries(scenario: Scenario): Scenario {
  return { ...scenario, workload: { ...scenario.workload, expiringPercent: 100 } };
}

function unknownExpiry(scenario: Scenario, node: RedisNode): FoundShortage {
  const { dataset, timeline } = scenario;
  if (!isExpiryUnknown(scenario, node)) return null;
  const { maxmemoryBytes, maxmemoryPolicy } = node.config;
  const used = usedBy(scenario, node, dataset.keys);
  const expiring = usedBy(withExpiries(scenario), node, dataset.keys);
  const isFull = expiring.maxBytes > (maxmemoryBytes || Infinity);
  const isChanged = timeline.some(
    ({ verb }) => 'words' in verb && /config set.* maxmemory /i.test(verb.words.join(' ')),
  );
  if (!isFull && !isChanged) return null;
  const [outcome, need] =
    isFull && used.maxBytes <= maxmemoryBytes
      ? ['may evict keys if they expire', `then needs ${estimateText(expiring)}`]
      : ['refuses writes unless its keys expire', `needs ${formatBytes(used.bytes)}`];
  return {
    effect: 'OOM',
    certainty: 'undecided',
    notChecked: KEYS_EXPIRE,
    at: 'maxmemory-policy',
    message: `Not checked: with ${maxmemoryPolicy}, ${node.name} ${outcome} (state ${KEYS_EXPIRE}): it ${need}, and maxmemory is ${isFull ? formatBytes(maxmemoryBytes) : 'set by the timeline'}.`,
    fix: STATE_EXPIRY,
  };
}

function maxmemoryShortage(scenario: Scenario, node: RedisNode): FoundShortage {
  const { name, config } = node;
  if (!mayBeMaster(node) && config.replicaIgnoreMaxmemory) return null;
  const { keys } = scenario.dataset;
  const capacity = capacityOf(scenario, node);
  const unknown = capacity > 0 ? unknownExpiry(scenario, node) : null;
  if (unknown !== null) return unknown;
  const unevictable = unevictableKeysOf(scenario, node);
  const needed = usedBy(scenario, node, unevictable);
  if (isBorderline(needed, config.maxmemoryBytes))
    return {
      effect: 'OOM',
      certainty: 'undecided',
      at: 'maxmemory',
      message: `${name} may refuse writes with OOM: it needs ${estimateText(needed)}, and maxmemory is ${formatBytes(config.maxmemoryBytes)}.`,
      fix: `Raise maxmemory to at least ${advised(needed.bytes)} on every server, or state the measured key-memory.`,
    };
  if (capacity >= Math.max(1, unevictable, keys * (1 - EVICTION_TOLERANCE))) return null;
  const evicts = config.maxmemoryPolicy.startsWith('allkeys') || capacity >= Math.max(1, unevictable);
  const { data, backlog } = forecastResources(scenario, node).memory.steady;
  if (keys === 0 && data > config.maxmemoryBytes)
    return {
      effect: 'OOM',
      certainty: 'certain',
      at: 'maxmemory',
      message: `${name} refuses all writes as master, because an empty server exceeds its maxmemory of ${config.maxmemoryBytes} bytes.`,
      fix: 'Give maxmemory a unit, as in 512mb.',
    };
  const isBacklog = data + MEGABYTE <= config.maxmemoryBytes;
  const outcome = evicts
    ? `evicts ${capacity === 0 ? 'all' : `${Math.round(100 * (1 - capacity / keys))}%`} of its keys`
    : 'refuses writes with OOM';
  return {
    effect: evicts && capacity > 0 ? 'eviction' : 'OOM',
    certainty: 'certain',
    at: isBacklog ? 'repl-backlog-size' : 'maxmemory',
    message: `${name} ${outcome}${isBacklog ? ' once repl-backlog-size is filled' : ''}: it needs ${formatBytes(data + backlog)}${partsText({ data, backlog })}, and maxmemory is ${formatBytes(config.maxmemoryBytes)}.`,
    fix: `${isBacklog ? 'Lower repl-backlog-size, or raise' : 'Raise'} maxmemory to at least ${advised(data + backlog)} on every server.`,
  };
}

/** An amount of data and load under which the limits are judged. */
interface Case {
  readonly scenario: Scenario;
  readonly certainty: Shortage['certainty'];
  /** Begins the message. */
  readonly condition: string;
}

/** What is stated, and then the data at `maxmemory`. A replica holds whatever its master does. */
function casesOf(scenario: Scenario, node: RedisNode): Case[] {
  const master = [node, ...peersOf(scenario, node)].find(({ config }) => config.replicaof === null) ?? node;
  const capacities = [master, node].map((each) => capacityOf(scenario, each));
  const kept = keptKeysOf(scenario, master, capacities[0]!);
  const stated: Case = { scenario: withKeys(scenario, kept), certainty: 'certain', condition: '' };
  if (!capacities.some(Number.isFinite)) return [stated];
  const full = withKeys(scenario, Math.max(...capacities.filter(Number.isFinite)));
  const under = (loadBytesPerSecond: number) => ({
    ...full,
    workload: { ...full.workload, loadBytesPerSecond },
  });
  const statedLoad = scenario.workload?.loadBytesPerSecond;
  const load = statedLoad || LIGHT_LOAD_BYTES_PER_SECOND;
  return [
    stated,
    { scenario: under(0), certainty: 'likely', condition: 'At maxmemory, ' },
    {
      scenario: under(load),
      certainty: statedLoad ? 'likely' : 'possible',
      condition: `At maxmemory and ${formatBytes(load)}/s of writes, `,
    },
  ];
}

function containerShortage({ scenario, certainty, condition }: Case, node: RedisNode): FoundShortage {
  const { name, memoryLimit: limit } = node;
  if (limit === undefined) return null;
  const phases = Object.entries(forecastResources(scenario, node).memory);
  const exceededBy = (bound: keyof MemoryEstimate) =>
    phases.find(([, account]) => chargedEstimate(scenario, account)[bound] > limit.bytes);
  // The other cases are only warnings anyway.
  const surely = exceededBy(certainty === 'certain' ? 'minBytes' : 'bytes');
  const exceeded =
    surely ?? (certainty === 'certain' ? (exceededBy('bytes') ?? exceededBy('maxBytes')) : undefined);
  if (exceeded === undefined) return null;
  const [phase, account] = exceeded;
  const [when, otherFix] = PHASES[phase as MemoryPhase];
  const peakBytes = Math.max(...phases.map(([, each]) => chargedMemory(each)));
  const estimate = chargedEstimate(scenario, account);
  const need = surely ? formatBytes(estimate.bytes) + partsText(account) : estimateText(estimate);
  return {
    effect: 'kill',
    certainty: surely ? certainty : 'undecided',
    at: limit.at,
    message: `${condition}${name} ${surely ? 'is' : 'may be'} OOM-killed${when}: it needs ${need}, and its memory limit is ${formatBytes(limit.bytes)}.`,
    fix: `Raise the memory limit to ${advised(peakBytes)}${otherFix || (condition && ', or lower maxmemory')}.`,
  };
}

/** The stated data fits the container, but perhaps not with expiries. */
function containerShortageByExpiries(scenario: Scenario, node: RedisNode): FoundShortage {
  if (![node, ...peersOf(scenario, node)].some((each) => isExpiryUnknown(scenario, each))) return null;
  const condition = `Not checked: if its keys expire (state ${KEYS_EXPIRE}), `;
  const shortageIn = (each: Scenario) => containerShortage({ ...casesOf(each, node)[0]!, condition }, node);
  const found = shortageIn(scenario) === null ? shortageIn(withExpiries(scenario)) : null;
  return found && { ...found, certainty: 'undecided', notChecked: KEYS_EXPIRE, fix: STATE_EXPIRY };
}

/** All servers hold the same data, so without a known size the one with the least memory is the first to go. */
function smallerContainer(scenario: Scenario, node: RedisNode): FoundShortage {
  const { name, config, memoryLimit: limit } = node;
  if (limit === undefined || config.maxmemoryBytes > 0 || scenario.dataset.keys > 0) return null;
  const larger = peersOf(scenario, node).find((peer) => (peer.memoryLimit?.bytes ?? Infinity) > limit.bytes);
  if (larger === undefined) return null;
  return {
    effect: 'kill',
    certainty: 'likely',
    at: limit.at,
    message: `${name} can be OOM-killed by data that fits ${larger.name}: its memory limit of ${formatBytes(limit.bytes)} is lower, and maxmemory is not set.`,
    fix: 'Give every server the same memory limit and maxmemory.',
  };
}

function diskShortage({ scenario, certainty, condition }: Case, node: RedisNode): FoundShortage {
  const limit = node.diskLimit ?? node.ephemeralLimit;
  const { disk } = forecastResources(scenario, node);
  if (limit === undefined || diskBytes(disk) <= limit.bytes) return null;
  const outcome = node.diskLimit
    ? 'fills its volume, so resyncs fail or writes get MISCONF'
    : 'is evicted with its pod';
  // How well the data compresses is unknown unless its size is stated.
  const isDoubtful = certainty === 'likely' && limit.bytes > node.config.maxmemoryBytes;
  return {
    effect: 'full-disk',
    certainty: isDoubtful ? 'possible' : certainty,
    at: limit.at,
    message: `${condition}${node.name} ${outcome}: its files reach ${formatBytes(diskBytes(disk))}${partsText(disk)}, and the limit is ${formatBytes(limit.bytes)}.`,
    fix: `Raise the size to ${advised(diskBytes(disk))}${disk.aof > 3 * disk.temporary ? ', or lower the auto-aof-rewrite settings' : ''}.`,
  };
}

function unboundedAof(scenario: Scenario, node: RedisNode): FoundShortage {
  const { aof, temporary } = forecastResources(scenario, node).disk;
  const replaySec = (aof - 3 * temporary) / serverMachineOf(scenario).loadBytesPerSecond;
  if (replaySec <= MAX_REPLAY_SEC) return null;
  const load = scenario.workload?.loadBytesPerSecond;
  const limitBytes = (node.diskLimit ?? node.ephemeralLimit)?.bytes ?? Infinity;
  const isBySize = aof < Infinity && node.config.autoAofRewriteMinSizeBytes > aof / 2;
  const at = isBySize ? 'auto-aof-rewrite-min-size' : 'auto-aof-rewrite-percentage';
  return {
    effect: 'full-disk',
    certainty: aof > limitBytes ? 'certain' : 'likely',
    at,
    message: `With this ${at}, the AOF of ${node.name} is ${aof < Infinity ? `not rewritten below ${formatBytes(aof)}` : 'never rewritten'}: it grows ${load ? `by ${formatBytes(86_400 * load)} a day` : 'with every write'}, and writes get MISCONF once the disk is full.`,
    fix: `Remove ${at}.`,
  };
}

/** The surest come first. */
export function resourceShortagesOf(given: Scenario): Shortage[] {
  const scenario = given.dataset.assumed || given.dataset.keys === 0 ? withData(given, 0) : given;
  const all = scenario.deployment.redis.flatMap((node) => {
    const cases = casesOf(scenario, node);
    const firstOf = (find: typeof diskShortage) => cases.map((each) => find(each, node)).find(Boolean);
    return [
      maxmemoryShortage(scenario, node),
      firstOf(containerShortage) ?? smallerContainer(scenario, node),
      containerShortageByExpiries(scenario, node),
      unboundedAof(scenario, node) ?? firstOf(diskShortage),
    ].flatMap((found): Shortage[] =>
      found ? [{ ...found, node, rule: found.effect === 'full-disk' ? 'disk-limit' : 'memory-limit' }] : [],
    );
  });
  return ['certain', 'undecided', 'likely', 'possible'].flatMap((level) =>
    all.filter(({ certainty }) => certainty === level),
  );
}

/** A run assumes the better outcome of an undecided shortage, which the verdict names. */
export function memoryLimitsOf(scenario: Scenario, node: RedisNode): ServerLimits {
  const limitBytes = node.memoryLimit?.bytes;
  if (scenario.dataset.keys === 0) return { memoryBytes: limitBytes };
  const stated = casesOf(scenario, node)[0]!.scenario;
  const phases = Object.values(forecastResources(stated, node).memory).map((each) =>
    chargedEstimate(stated, each),
  );
  const needed = usedBy(scenario, node, unevictableKeysOf(scenario, node));
  const hasExpiries =
    scenario.workload?.expiringPercent !== undefined || unknownExpiry(scenario, node) !== null;
  return {
    memoryBytes: limitBytes && limitBytes + toleranceBytes(phases, limitBytes),
    maxmemoryToleranceBytes: toleranceBytes([needed], node.config.maxmemoryBytes),
    ...(hasExpiries && { persistentKeys: persistentKeysOf(scenario) }),
  };
}

export function shortagePosition({ node, at }: Pick<Shortage, 'node' | 'at'>): Position {
  return typeof at === 'string' ? (node.lines?.get(at) ?? node.at) : at;
}
