/**
 * The scenario parameters that a user can change in the lab. Each applies to all nodes that have the setting.
 */

import { FIT_FOR_DOWN_AFTERS } from '../../models/sentinel/periods.ts';
import { changeCount, continuedNames } from '../domain/deployment/changes/nodeChanges.ts';
import type { Deployment, RedisNode } from '../domain/deployment/deployment.ts';
import {
  type Action,
  actionDurationUs,
  type Scenario,
  type TimelineEntry,
} from '../domain/scenario/scenario.ts';
import { formatBytes, formatExactMs, pluralize } from '../util/text/format.ts';

interface Parameter {
  readonly label: string;
  /** Values to offer. Empty for node counts, which offer the current count and a few more. */
  readonly choices: readonly number[];
  text(value: number): string;
  /** Returns the current value. Null if the parameter does not apply to the scenario. */
  read(scenario: Scenario): number | null;
  write(scenario: Scenario, value: number): Scenario;
}

const formatPlain = (value: number) => String(value);

function nodeCountParameter(name: 'replicas' | 'sentinels'): Pick<Parameter, 'write'> {
  return {
    write: (scenario, value) => {
      const result = changeCount(scenario.deployment, name, value, continuedNames);
      if ('refusal' in result)
        throw new Error(`${result.refusal.message}; expected: ${result.refusal.expected}`);
      return { ...scenario, deployment: result.deployment };
    },
  };
}

/** A parameter that is set for every master on every Sentinel. */
function monitorParameter(
  label: string,
  key: 'downAfterMs' | 'failoverTimeoutMs' | 'quorum' | 'parallelSyncs' | 'masterRebootDownAfterMs',
): Pick<Parameter, 'label' | 'read' | 'write'> {
  return {
    label,
    read: ({ deployment }) => deployment.sentinels[0]?.config.masters[0]?.[key] ?? null,
    write: ({ deployment, ...rest }, value) => {
      const sentinels = deployment.sentinels.map(({ config, ...node }) => {
        const masters = config.masters.map((master) => ({ ...master, [key]: value }));
        return { ...node, config: { ...config, masters } };
      });
      return { ...rest, deployment: { ...deployment, sentinels } };
    },
  };
}

/** A parameter that is set on every Redis server. */
function serverParameter(
  label: string,
  key: 'minReplicasToWrite' | 'minReplicasMaxLagSec' | 'replBacklogSizeBytes',
): Pick<Parameter, 'label' | 'read' | 'write'> {
  return {
    label,
    ...serverConfigParameter(
      (config) => config[key],
      (value) => ({ [key]: value }),
    ),
  };
}

function serverConfigParameter(
  read: (config: RedisNode['config']) => number,
  change: (value: number, config: RedisNode['config']) => Partial<RedisNode['config']>,
): Pick<Parameter, 'read' | 'write'> {
  return {
    read: ({ deployment: { redis } }) =>
      redis.length === 0 ? null : read((redis.find(isMaster) ?? redis[0]!).config),
    write: ({ deployment, ...rest }, value) => {
      const redis = deployment.redis.map((node) => ({
        ...node,
        config: { ...node.config, ...change(value, node.config) },
      }));
      return { ...rest, deployment: { ...deployment, redis } };
    },
  };
}

const megabytes = (...counts: number[]) => counts.map((count) => count * 1024 ** 2);

/** Nodes can only be added if all are on one flat network and addressed by hostname. */
const isFlatNetwork = ({ wiring, addresses }: Deployment) =>
  addresses.size === 0 && wiring.shared.size === 0 && wiring.networks.size === 0;

const isMaster = ({ config }: RedisNode) => config.replicaof === null;
const hasOneMaster = ({ redis }: Deployment) => redis.filter(isMaster).length === 1;

const LOOKUPS = [
  { text: 'after an error', options: { rediscover: 'on-error', subscribe: false } },
  { text: 'on +switch-master', options: { rediscover: 'on-error', subscribe: true } },
  { text: 'before each write', options: { rediscover: 'always', subscribe: false } },
] as const;

/** A library has options of its own for this. */
const asksSentinels = ({ connect, library }: Scenario['clients'][number]) =>
  connect === null && library === undefined;

function withPriority({ deployment, ...rest }: Scenario, index: number, replicaPriority: number): Scenario {
  const node = deployment.redis.at(index)!;
  const redis = deployment.redis.with(index, { ...node, config: { ...node.config, replicaPriority } });
  return { ...rest, deployment: { ...deployment, redis } };
}

/** Each reason why a replica is ineligible (S-SELECT-2), with the actions that cause it. */
const INELIGIBILITIES: readonly {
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

/** After a fault, the replica has the best priority, so that only the fault keeps it from promotion. */
function withIneligibility(scenario: Scenario, value: number): Scenario {
  if (value === 0) return scenario;
  const { deployment, timeline, settleUs } = scenario;
  const { downAfters, actions } = INELIGIBILITIES[value]!;
  const leadUs = downAfters * 1000 * deployment.sentinels[0]!.config.masters[0]!.downAfterMs;
  const verbs = actions(deployment.redis[1]!.name, deployment.redis[0]!.name);
  return {
    ...withPriority(scenario, 1, 1),
    // With every seed, the fault must hit a settled cluster.
    settleUs: { min: settleUs.min + leadUs, max: settleUs.max + leadUs },
    timeline: [...verbs.map((verb) => ({ atUs: -leadUs, verb })), ...timeline],
  };
}

function ineligibilityOf({ deployment, timeline }: Scenario): number | null {
  const priority = deployment.redis[1]?.config.replicaPriority;
  if (priority !== 1) return priority === 0 ? 0 : null;
  const index = INELIGIBILITIES.findLastIndex(
    ({ actions }) => actions('', '')[0]?.do === timeline[0]?.verb.do,
  );
  return index > 0 ? index : null;
}

/** Each with the action that ends it. */
const MASTER_FAULTS = [
  { text: 'crashed', fault: 'kill', repair: 'start' },
  { text: 'was paused', fault: 'pause', repair: 'resume' },
] as const;

function masterFaultOf({ timeline }: Scenario): number | null {
  const index = MASTER_FAULTS.findIndex(({ fault }) => fault === timeline[0]?.verb.do);
  return index < 0 ? null : index;
}

/** Replaces the first action of the timeline, and the next that ends such a fault. */
function withMasterFault(scenario: Scenario, value: number): Scenario {
  const [before, after] = [MASTER_FAULTS[masterFaultOf(scenario)!]!, MASTER_FAULTS[value]!];
  const repair = scenario.timeline.find(({ verb }) => verb.do === before.repair);
  const timeline = scenario.timeline.map((entry, index): TimelineEntry => {
    const { target } = entry.verb as Extract<Action, { do: 'kill' }>;
    if (index === 0)
      return { ...entry, verb: { do: after.fault, target, forUs: actionDurationUs(entry.verb) } };
    return entry === repair ? { ...entry, verb: { do: after.repair, target } } : entry;
  });
  return { ...scenario, timeline };
}

const LEADER_CRASH: TimelineEntry = {
  atUs: 0,
  verb: { do: 'kill', target: ['@leader'] },
  after: { event: '+elected-leader', delayUs: 10_000 },
};

const isLeaderCrash = ({ verb }: TimelineEntry): boolean =>
  verb.do === 'kill' && verb.target[0] === '@leader';

const DEFAULT_LATENCY_US = 50;

export const PARAMETERS = {
  'down-after': {
    choices: [500, 1000, 2000, 3000, 5000, 10_000, 30_000],
    text: formatExactMs,
    ...monitorParameter('down-after-milliseconds', 'downAfterMs'),
  },
  quorum: { choices: [1, 2, 3, 4, 5], text: formatPlain, ...monitorParameter('quorum', 'quorum') },
  'failover-timeout': {
    choices: [1000, 5000, 10_000, 20_000, 60_000, 180_000],
    text: formatExactMs,
    ...monitorParameter('failover-timeout', 'failoverTimeoutMs'),
  },
  'parallel-syncs': {
    choices: [1, 2, 4],
    text: formatPlain,
    ...monitorParameter('parallel-syncs', 'parallelSyncs'),
  },
  'reboot-period': {
    choices: [0, 1000, 5000, 30_000],
    text: (value) => (value === 0 ? 'off' : formatExactMs(value)),
    ...monitorParameter('master-reboot-down-after-period', 'masterRebootDownAfterMs'),
  },
  wait: {
    label: 'replicas that WAIT asks for',
    choices: [0, 1, 2],
    text: (value) => pluralize(value, 'replica'),
    read: ({ workload }) => workload?.waitReplicas ?? 0,
    write: (scenario, waitReplicas) => ({ ...scenario, workload: { ...scenario.workload, waitReplicas } }),
  },
  'config-files': {
    label: 'config files of the servers',
    choices: [0, 1],
    text: (value) => (value === 0 ? 'read-only' : 'writable'),
    read: ({ deployment }) => Number(deployment.redis.every(({ configFile }) => configFile === 'writable')),
    write: ({ deployment, ...rest }, value) => {
      const redis = deployment.redis.map(
        (node): RedisNode => ({ ...node, configFile: value === 0 ? 'read-only' : 'writable' }),
      );
      return { ...rest, deployment: { ...deployment, redis } };
    },
  },
  'clock-jump': {
    label: 'forward jump of the clocks',
    choices: [500, 1500, 3000, 60_000],
    text: formatExactMs,
    read: ({ timeline }) =>
      timeline.flatMap(({ verb }) => (verb.do === 'clock' ? verb.byUs / 1000 : []))[0] ?? null,
    write: (scenario, value) => ({
      ...scenario,
      timeline: scenario.timeline.map((entry) =>
        entry.verb.do === 'clock' ? { ...entry, verb: { ...entry.verb, byUs: 1000 * value } } : entry,
      ),
    }),
  },
  priority: {
    label: 'replica-priority of the last server',
    choices: [0, 10, 100, 200],
    text: formatPlain,
    read: ({ deployment }) => deployment.redis.at(-1)?.config.replicaPriority ?? null,
    write: (scenario, value) => withPriority(scenario, -1, value),
  },
  ineligible: {
    label: 'the second server',
    choices: [...INELIGIBILITIES.keys()],
    text: (value) => INELIGIBILITIES[value]!.text,
    read: ineligibilityOf,
    write: withIneligibility,
  },
  'master-fault': {
    label: 'the master',
    choices: [...MASTER_FAULTS.keys()],
    text: (value) => MASTER_FAULTS[value]!.text,
    read: masterFaultOf,
    write: withMasterFault,
  },
  'leader-fault': {
    label: 'the first leader',
    choices: [0, 1],
    text: (value) => (value === 0 ? 'stays up' : 'crashes at once'),
    read: ({ timeline }) => Number(timeline.some(isLeaderCrash)),
    write: (scenario, value) => {
      const others = scenario.timeline.filter((entry) => !isLeaderCrash(entry));
      return { ...scenario, timeline: value === 0 ? others : [...others, LEADER_CRASH] };
    },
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
    write: (scenario, value) => ({
      ...scenario,
      clients: scenario.clients.map((each) =>
        asksSentinels(each) ? { ...each, ...LOOKUPS[value]!.options } : each,
      ),
    }),
  },
  'min-replicas': {
    choices: [0, 1, 2],
    text: formatPlain,
    ...serverParameter('min-replicas-to-write', 'minReplicasToWrite'),
  },
  'max-lag': {
    choices: [2, 3, 5, 10, 20],
    text: (value) => `${value} s`,
    ...serverParameter('min-replicas-max-lag', 'minReplicasMaxLagSec'),
  },
  backlog: {
    choices: megabytes(1, 10, 20, 100),
    text: formatBytes,
    ...serverParameter('repl-backlog-size', 'replBacklogSizeBytes'),
  },
  'buffer-limit': {
    label: 'hard client-output-buffer-limit of replicas',
    choices: megabytes(16, 32, 64, 256),
    text: (value) => (value === 0 ? 'none' : formatBytes(value)),
    ...serverConfigParameter(
      ({ outputBufferLimits }) => outputBufferLimits.replica.hardBytes,
      (hardBytes, { outputBufferLimits: limits }) => ({
        outputBufferLimits: { ...limits, replica: { ...limits.replica, hardBytes } },
      }),
    ),
  },
  replicas: {
    label: 'replicas',
    choices: [],
    text: (value) => pluralize(value, 'replica'),
    read: ({ deployment }) => {
      const replicas = deployment.redis.filter((node) => !isMaster(node)).length;
      return replicas > 0 && isFlatNetwork(deployment) && hasOneMaster(deployment) ? replicas : null;
    },
    ...nodeCountParameter('replicas'),
  },
  sentinels: {
    label: 'Sentinels',
    choices: [],
    text: (value) => pluralize(value, 'Sentinel'),
    read: ({ deployment }) => (isFlatNetwork(deployment) ? deployment.sentinels.length : null),
    ...nodeCountParameter('sentinels'),
  },
  latency: {
    label: 'one-way network latency',
    choices: [50, 500, 5000, 20_000, 100_000],
    text: (value) => (value < 1000 ? `${value} µs` : formatExactMs(value / 1000)),
    read: ({ network }) => network.latencyUs ?? DEFAULT_LATENCY_US,
    write: (scenario, value) => ({ ...scenario, network: { ...scenario.network, latencyUs: value } }),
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
