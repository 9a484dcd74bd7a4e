/** Values of a scenario that a reader may change, each for all nodes that have it. */
import type { Deployment, RedisNode } from '../../domain/deployment/deployment.ts';
import { changeCount } from '../../domain/deployment/nodeChanges.ts';
import type { Scenario } from '../../domain/scenario/scenario.ts';
import { count, setting } from '../../util/text/numbers.ts';

interface Dial {
  readonly label: string;
  /** Empty: as many as there are, or a few more. */
  readonly choices: readonly number[];
  text(value: number): string;
  /** Null: nothing there has it. */
  read(scenario: Scenario): number | null;
  write(scenario: Scenario, value: number): Scenario;
}

const plain = (value: number) => String(value);

function counting(name: 'replicas' | 'sentinels'): Pick<Dial, 'write'> {
  return {
    write: (scenario, value) => {
      const result = changeCount(scenario.deployment, name, value);
      if ('refusal' in result)
        throw new Error(`${result.refusal.message}; expected: ${result.refusal.expected}`);
      return { ...scenario, deployment: result.deployment };
    },
  };
}

/** Of every master of every Sentinel. */
function ofMasters(
  label: string,
  key: 'downAfterMs' | 'failoverTimeoutMs' | 'quorum' | 'parallelSyncs',
): Pick<Dial, 'label' | 'read' | 'write'> {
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

/** Of every server. */
function ofServers(
  label: string,
  key: 'minReplicasToWrite' | 'minReplicasMaxLagSec',
): Pick<Dial, 'label' | 'read' | 'write'> {
  return {
    label,
    read: ({ deployment: { redis } }) => (redis.find(isMaster) ?? redis[0])?.config[key] ?? null,
    write: ({ deployment, ...rest }, value) => {
      const redis = deployment.redis.map((node) => ({ ...node, config: { ...node.config, [key]: value } }));
      return { ...rest, deployment: { ...deployment, redis } };
    },
  };
}

/** More nodes have a place only where all are on one flat net, by their names. */
const isOpenNet = ({ wiring, addresses }: Deployment) =>
  addresses.size === 0 && wiring.shared.size === 0 && wiring.networks.size === 0;

const isMaster = ({ config }: RedisNode) => config.replicaof === null;
const hasOneMaster = ({ redis }: Deployment) => redis.filter(isMaster).length === 1;

const DEFAULT_LATENCY_US = 50;

export const DIALS = {
  'down-after': {
    choices: [500, 1000, 2000, 3000, 5000, 10_000, 30_000],
    text: setting,
    ...ofMasters('down-after-milliseconds', 'downAfterMs'),
  },
  quorum: { choices: [1, 2, 3, 4, 5], text: plain, ...ofMasters('quorum', 'quorum') },
  'failover-timeout': {
    choices: [1000, 5000, 10_000, 20_000, 60_000, 180_000],
    text: setting,
    ...ofMasters('failover-timeout', 'failoverTimeoutMs'),
  },
  'parallel-syncs': { choices: [1, 2, 4], text: plain, ...ofMasters('parallel-syncs', 'parallelSyncs') },
  'min-replicas': {
    choices: [0, 1, 2],
    text: plain,
    ...ofServers('min-replicas-to-write', 'minReplicasToWrite'),
  },
  'max-lag': {
    choices: [2, 3, 5, 10, 20],
    text: (value) => `${value} s`,
    ...ofServers('min-replicas-max-lag', 'minReplicasMaxLagSec'),
  },
  replicas: {
    label: 'replicas',
    choices: [],
    text: (value) => count(value, 'replica'),
    read: ({ deployment }) => {
      const replicas = deployment.redis.filter((node) => !isMaster(node)).length;
      return replicas > 0 && isOpenNet(deployment) && hasOneMaster(deployment) ? replicas : null;
    },
    ...counting('replicas'),
  },
  sentinels: {
    label: 'Sentinels',
    choices: [],
    text: (value) => count(value, 'Sentinel'),
    read: ({ deployment }) => (isOpenNet(deployment) ? deployment.sentinels.length : null),
    ...counting('sentinels'),
  },
  latency: {
    label: 'latency of the network, one way',
    choices: [50, 500, 5000, 20_000, 100_000],
    text: (value) => (value < 1000 ? `${value} µs` : setting(value / 1000)),
    read: ({ network }) => network.latencyUs ?? DEFAULT_LATENCY_US,
    write: (scenario, value) => ({ ...scenario, network: { ...scenario.network, latencyUs: value } }),
  },
} as const satisfies Record<string, Dial>;

export type DialName = keyof typeof DIALS;

export function isDial(name: string): name is DialName {
  return Object.hasOwn(DIALS, name);
}

/** Fewer nodes would take away whom the timeline names. */
const MORE = 3;

/** The usual choices, and what the scenario has. */
export function choicesOf(name: DialName, scenario: Scenario): number[] {
  const dial: Dial = DIALS[name];
  const own = dial.read(scenario);
  if (own === null) return [];
  if (dial.choices.length === 0) return Array.from({ length: MORE + 1 }, (_, more) => own + more);
  const most = name === 'quorum' ? scenario.deployment.sentinels.length : Number.POSITIVE_INFINITY;
  const usual = dial.choices.filter((value) => value <= most);
  return [...new Set([...usual, own])].sort((a, b) => a - b);
}
