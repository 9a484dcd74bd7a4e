/**
 * The scenario parameters that a user can change in the lab, with their values. `parameterEdits.ts` sets them.
 */

import { FIT_FOR_DOWN_AFTERS } from '../../models/sentinel/periods.ts';
import type { Deployment, RedisNode } from '../domain/deployment/deployment.ts';
import type { Action, Scenario, TimelineEntry } from '../domain/scenario/scenario.ts';
import { formatBytes, formatExactMs, pluralize } from '../util/text/format.ts';

interface Parameter {
  readonly label: string;
  /** Values to offer. Empty for node counts, which offer the current count and a few more. */
  readonly choices: readonly number[];
  text(value: number): string;
  /** Returns the current value. Null if the parameter does not apply to the scenario. */
  read(scenario: Scenario): number | null;
}

const formatPlain = (value: number) => String(value);

const ofSentinels =
  (key: 'downAfterMs' | 'failoverTimeoutMs' | 'quorum' | 'parallelSyncs' | 'masterRebootDownAfterMs') =>
  ({ deployment }: Scenario): number | null =>
    deployment.sentinels[0]?.config.masters[0]?.[key] ?? null;

export const masterConfigOf = ({ deployment: { redis } }: Scenario): RedisNode['config'] | undefined =>
  (redis.find(isMaster) ?? redis[0])?.config;

const ofServers =
  (key: 'minReplicasToWrite' | 'minReplicasMaxLagSec' | 'replBacklogSizeBytes') =>
  (scenario: Scenario): number | null =>
    masterConfigOf(scenario)?.[key] ?? null;

const megabytes = (...counts: number[]) => counts.map((count) => count * 1024 ** 2);

/** Nodes can only be added if all are on one flat network and addressed by hostname. */
const isFlatNetwork = ({ wiring, addresses }: Deployment) =>
  addresses.size === 0 && wiring.shared.size === 0 && wiring.networks.size === 0;

const isMaster = ({ config }: RedisNode) => config.replicaof === null;
const hasOneMaster = ({ redis }: Deployment) => redis.filter(isMaster).length === 1;

export const LOOKUPS = [
  { text: 'after an error', options: { rediscover: 'on-error', subscribe: false } },
  { text: 'on +switch-master', options: { rediscover: 'on-error', subscribe: true } },
  { text: 'before each write', options: { rediscover: 'always', subscribe: false } },
] as const;

/** A library has options of its own for this. */
export const asksSentinels = ({ connect, library }: Scenario['clients'][number]) =>
  connect === null && library === undefined;

/** Each reason why a replica is ineligible (S-SELECT-2), with the actions that cause it. */
export const INELIGIBILITIES: readonly {
  readonly text: string;
  /** How long before time zero the actions occur, in multiples of down-after-milliseconds. */
  readonly downAfters: number;
  actions(replica: string, master: string): Action[];
}[] = [
  { text: 'has priority 0', downAfters: 0, actions: () => [] },
  { text: 'has crashed', downAfters: 2, actions: (replica) => [{ do: 'kill', target: [replica] }] },
  {
    text: 'lost its link long ago',
    downAfters: FIT_FOR_DOWN_AFTERS + 2,
    actions: (replica, master) => [
      { do: 'cut', groups: [[replica], [master]], forUs: null },
      // Otherwise the link would count as up until repl-timeout.
      { do: 'command', target: [replica], words: ['CLIENT', 'KILL', 'TYPE', 'master'] },
    ],
  },
];

function ineligibilityOf({ deployment, timeline }: Scenario): number | null {
  const priority = deployment.redis[1]?.config.replicaPriority;
  if (priority !== 1) return priority === 0 ? 0 : null;
  const index = INELIGIBILITIES.findLastIndex(
    ({ actions }) => actions('', '')[0]?.do === timeline[0]?.verb.do,
  );
  return index > 0 ? index : null;
}

/** Each with the action that ends it. */
export const MASTER_FAULTS = [
  { text: 'crashed', fault: 'kill', repair: 'start' },
  { text: 'was paused', fault: 'pause', repair: 'resume' },
] as const;

export function masterFaultOf({ timeline }: Scenario): number | null {
  const index = MASTER_FAULTS.findIndex(({ fault }) => fault === timeline[0]?.verb.do);
  return index < 0 ? null : index;
}

export const isLeaderCrash = ({ verb }: TimelineEntry): boolean =>
  verb.do === 'kill' && verb.target[0] === '@leader';

const DEFAULT_LATENCY_US = 50;

export const PARAMETERS = {
  'down-after': {
    label: 'down-after-milliseconds',
    choices: [500, 1000, 2000, 3000, 5000, 10_000, 30_000],
    text: formatExactMs,
    read: ofSentinels('downAfterMs'),
  },
  quorum: { choices: [1, 2, 3, 4, 5], text: formatPlain, label: 'quorum', read: ofSentinels('quorum') },
  'failover-timeout': {
    label: 'failover-timeout',
    choices: [1000, 5000, 10_000, 20_000, 60_000, 180_000],
    text: formatExactMs,
    read: ofSentinels('failoverTimeoutMs'),
  },
  'parallel-syncs': {
    label: 'parallel-syncs',
    choices: [1, 2, 4],
    text: formatPlain,
    read: ofSentinels('parallelSyncs'),
  },
  'reboot-period': {
    label: 'master-reboot-down-after-period',
    choices: [0, 1000, 5000, 30_000],
    text: (value) => (value === 0 ? 'off' : formatExactMs(value)),
    read: ofSentinels('masterRebootDownAfterMs'),
  },
  wait: {
    label: 'replicas that WAIT asks for',
    choices: [0, 1, 2],
    text: (value) => pluralize(value, 'replica'),
    read: ({ workload }) => workload?.waitReplicas ?? 0,
  },
  'config-files': {
    label: 'config files of the servers',
    choices: [0, 1],
    text: (value) => (value === 0 ? 'read-only' : 'writable'),
    read: ({ deployment }) => Number(deployment.redis.every(({ configFile }) => configFile === 'writable')),
  },
  'clock-jump': {
    label: 'forward jump of the clocks',
    choices: [500, 1500, 3000, 60_000],
    text: formatExactMs,
    read: ({ timeline }) =>
      timeline.flatMap(({ verb }) => (verb.do === 'clock' ? verb.byUs / 1000 : []))[0] ?? null,
  },
  priority: {
    label: 'replica-priority of the last server',
    choices: [0, 10, 100, 200],
    text: formatPlain,
    read: ({ deployment }) => deployment.redis.at(-1)?.config.replicaPriority ?? null,
  },
  ineligible: {
    label: 'the second server',
    choices: [...INELIGIBILITIES.keys()],
    text: (value) => INELIGIBILITIES[value]!.text,
    read: ineligibilityOf,
  },
  'master-fault': {
    label: 'the master',
    choices: [...MASTER_FAULTS.keys()],
    text: (value) => MASTER_FAULTS[value]!.text,
    read: masterFaultOf,
  },
  'leader-fault': {
    label: 'the first leader',
    choices: [0, 1],
    text: (value) => (value === 0 ? 'stays up' : 'crashes at once'),
    read: ({ timeline }) => Number(timeline.some(isLeaderCrash)),
  },
  lookup: {
    label: 'lookup of the master',
    choices: [...LOOKUPS.keys()],
    text: (value) => LOOKUPS[value]!.text,
    read: ({ clients }) => {
      const client = clients.find(asksSentinels);
      if (client === undefined) return null;
      return client.rediscover === 'always' ? 2 : Number(client.subscribe);
    },
  },
  'min-replicas': {
    label: 'min-replicas-to-write',
    choices: [0, 1, 2],
    text: formatPlain,
    read: ofServers('minReplicasToWrite'),
  },
  'max-lag': {
    label: 'min-replicas-max-lag',
    choices: [2, 3, 5, 10, 20],
    text: (value) => `${value} s`,
    read: ofServers('minReplicasMaxLagSec'),
  },
  backlog: {
    label: 'repl-backlog-size',
    choices: megabytes(1, 10, 20, 100),
    text: formatBytes,
    read: ofServers('replBacklogSizeBytes'),
  },
  'buffer-limit': {
    label: 'hard client-output-buffer-limit of replicas',
    choices: megabytes(16, 32, 64, 256),
    text: (value) => (value === 0 ? 'none' : formatBytes(value)),
    read: (scenario) => masterConfigOf(scenario)?.outputBufferLimits.replica.hardBytes ?? null,
  },
  replicas: {
    label: 'replicas',
    choices: [],
    text: (value) => pluralize(value, 'replica'),
    read: ({ deployment }) => {
      const replicas = deployment.redis.filter((node) => !isMaster(node)).length;
      return replicas > 0 && isFlatNetwork(deployment) && hasOneMaster(deployment) ? replicas : null;
    },
  },
  sentinels: {
    label: 'Sentinels',
    choices: [],
    text: (value) => pluralize(value, 'Sentinel'),
    read: ({ deployment }) => (isFlatNetwork(deployment) ? deployment.sentinels.length : null),
  },
  latency: {
    label: 'one-way network latency',
    choices: [50, 500, 5000, 20_000, 100_000],
    text: (value) => (value < 1000 ? `${value} µs` : formatExactMs(value / 1000)),
    read: ({ network }) => network.latencyUs ?? DEFAULT_LATENCY_US,
  },
} as const satisfies Record<string, Parameter>;

export type ParameterName = keyof typeof PARAMETERS;

export function isParameterName(name: string): name is ParameterName {
  return Object.hasOwn(PARAMETERS, name);
}

/**
 * Maximum number of nodes to add. Counts below the scenario's own are not offered, because its timeline may
 * refer to the nodes that would be removed.
 */
const MAX_EXTRA_NODES = 3;

/** Returns the values to offer: the standard choices and the scenario's own value. */
export function parameterChoices(name: ParameterName, scenario: Scenario): number[] {
  const parameter: Parameter = PARAMETERS[name];
  const current = parameter.read(scenario);
  if (current === null) return [];
  if (parameter.choices.length === 0)
    return Array.from({ length: MAX_EXTRA_NODES + 1 }, (_, extra) => current + extra);
  const max = name === 'quorum' ? scenario.deployment.sentinels.length : Number.POSITIVE_INFINITY;
  const standard = parameter.choices.filter((value) => value <= max);
  return [...new Set([...standard, current])].sort((a, b) => a - b);
}
