/** The follow-up faults: a few common ones, of which each shows mistakes that the others hide. */

import { masterByName } from '../../../models/sentinel/state.ts';
import { podOfNode } from '../../domain/deployment/platforms/pods.ts';
import { OTHER_NODES } from '../../domain/scenario/targets.ts';
import { containerCrash, plannedFailover } from '../../simulation/faults/catalogue.ts';
import { runningRedis, runningSentinels } from '../../simulation/run/nodeRoles.ts';
import { isStandIn } from '../../simulation/run/trialClients.ts';
import {
  hostLossIn,
  hostTargetOf,
  MASTER_CRASH,
  nodesOnHostOf,
  type TrialFault,
} from '../../simulation/run/trialFaults.ts';
import { formatExactMs } from '../../util/text/format.ts';
import { SECOND_US } from '../../util/time.ts';

export interface FollowUpRow {
  readonly name: string;
  readonly faults: readonly TrialFault[];
  /** The names of the simpler follow-ups that it contains. A harm that one of them shows is not told again. */
  readonly contains?: readonly string[];
  /** A noun phrase. It names the master, because there may be several. */
  describe(master: string): string;
}

/** Too short for a failover, so the replicas copy whatever the master loads. A new pod would come too late. */
const MASTER_RESTART: TrialFault = {
  aimAt({ cluster, master }) {
    if (podOfNode(cluster.scenario.deployment, master) !== undefined)
      return { verb: containerCrash([master]).begin[0]!, option: `crash-container ${master}` };
    return { verb: { do: 'kill', target: [master], forUs: SECOND_US }, option: `crash ${master} for 1s` };
  },
};

/** As `MASTER_RESTART`, but the master loads only what was synced to its disk. */
const MASTER_POWER_LOSS: TrialFault = {
  aimAt(fault) {
    const verb = { do: 'power-off', target: hostTargetOf(fault), forUs: SECOND_US } as const;
    return { verb, option: `down ${fault.master} for 1s` };
  },
};

/** As long as a slow command or a fork may take. */
const MASTER_PAUSE: TrialFault = {
  needsNoFailover: true,
  aimAt: ({ master }) => ({
    verb: { do: 'pause', target: [master], forUs: SECOND_US },
    option: `pause ${master} for 1s`,
  }),
};

/** The master returns when another has taken over, and must become a replica with what its files say. */
const crashFor = (forMs: number): TrialFault => ({
  needsAllServers: true,
  aimAt: ({ master }) => ({
    verb: { do: 'kill', target: [master], forUs: 1000 * forMs },
    option: `crash ${master} for ${forMs / 1000}s`,
  }),
});

/** A Sentinel in the master's pod cannot restart without the master. */
const OTHER_RESTARTS: TrialFault = {
  aimAt({ cluster, group, master }) {
    const podOf = (node: string): string => podOfNode(cluster.scenario.deployment, node)?.pod.name ?? node;
    const target = [...runningRedis(cluster), ...runningSentinels(cluster)]
      .map(({ name }) => name)
      .filter(
        (name) => [...group.servers, ...group.sentinels].includes(name) && podOf(name) !== podOf(master),
      );
    return target.length === 0 ? undefined : { verb: { do: 'restart', target }, option: `restart ${target}` };
  },
};

/** In pods only, where it is the only way to restart the Sentinel beside the master. */
const SENTINEL_CONTAINER_CRASHES: TrialFault = {
  aimAt({ cluster, group }) {
    const target = runningSentinels(cluster)
      .map(({ name }) => name)
      .filter((name) => group.sentinels.includes(name) && podOfNode(cluster.scenario.deployment, name));
    if (target.length === 0) return undefined;
    return { verb: containerCrash(target).begin[0]!, option: `crash-container ${target}` };
  },
};

const PLANNED_FAILOVER: TrialFault = {
  aimAt({ cluster, group }) {
    const sentinel = runningSentinels(cluster).find(({ state }) => masterByName(state, group.name) !== null);
    if (sentinel === undefined) return undefined;
    const [first] = cluster.scenario.deployment.sentinels;
    const isDefault = first!.name === sentinel.name && first!.config.masters[0]?.name === group.name;
    return {
      verb: plannedFailover([sentinel.name], group.name).begin[0]!,
      option: isDefault ? 'failover' : `command ${sentinel.name} SENTINEL FAILOVER ${group.name}`,
    };
  },
};

/** The master's host and one client, which goes on writing to it. */
const partitionFor = (forMs: number): TrialFault => ({
  aimAt(fault) {
    const client = fault.clients.find(({ connect, at }) => connect === null && at === null);
    const nodes = nodesOnHostOf(fault);
    const side = client ? [...nodes, client.name] : nodes;
    // A stand-in exists only in trials.
    const named = client && isStandIn(client) ? nodes : side;
    return {
      verb: { do: 'cut', groups: [side, [OTHER_NODES]], forUs: 1000 * forMs },
      option: `partition ${named} from ${OTHER_NODES} for ${forMs / 1000}s`,
    };
  },
});

export const NEXT_CRASH: FollowUpRow = {
  name: 'crash',
  faults: [MASTER_CRASH],
  describe: (master) => `a crash of ${master}`,
};

const HOST_LOSS: FollowUpRow = {
  name: 'host-loss',
  faults: [hostLossIn()],
  contains: [NEXT_CRASH.name],
  describe: (master) => `the loss of the host of ${master}`,
};

const QUICK_RESTART: FollowUpRow = {
  name: 'quick-restart',
  faults: [MASTER_RESTART],
  describe: (master) => `a quick restart of ${master}`,
};

const POWER_LOSS: FollowUpRow = {
  name: 'power-loss',
  faults: [MASTER_POWER_LOSS],
  contains: [QUICK_RESTART.name],
  describe: (master) => `a short power loss of ${master}`,
};

const PAUSE: FollowUpRow = {
  name: 'pause',
  faults: [MASTER_PAUSE],
  describe: (master) => `a pause of ${master} for 1 s`,
};

const RESTARTS: FollowUpRow = {
  name: 'other-restarts',
  faults: [OTHER_RESTARTS],
  describe: (master) => `a restart of all nodes but ${master}`,
};

const FAILOVER: FollowUpRow = {
  name: 'failover',
  faults: [PLANNED_FAILOVER],
  describe: (master) => `a planned failover from ${master}`,
};

function sequenceOf(first: FollowUpRow, second: FollowUpRow, suffix: string): Omit<FollowUpRow, 'describe'> {
  const { name, faults, contains = [] } = second;
  return {
    name: name + suffix,
    faults: [...first.faults, ...faults],
    contains: [first.name, name, ...contains, ...contains.map((each) => each + suffix)],
  };
}

/** The other nodes then run with what their files say. */
const afterRestarts = (row: FollowUpRow): FollowUpRow => ({
  ...sequenceOf(RESTARTS, row, '-after-restarts'),
  describe: (master) =>
    `${row.describe(master)} ${row.faults.length > 1 ? 'that follows' : 'after'} a restart of the other nodes`,
});

/** It meets the settings, the disk and the host of a promoted replica. */
const afterFailover = (row: FollowUpRow): FollowUpRow => ({
  ...sequenceOf(FAILOVER, row, '-after-failover'),
  describe: (master) => `${row.describe('the new master')} after ${FAILOVER.describe(master)}`,
});

const SENTINEL_RESTARTS: FollowUpRow = {
  name: 'sentinel-restarts',
  faults: [SENTINEL_CONTAINER_CRASHES],
  contains: [RESTARTS.name],
  describe: () => 'a restart of the Sentinels',
};

const partitionOf = (forMs: number): FollowUpRow => ({
  name: 'partition',
  faults: [partitionFor(forMs)],
  describe: (master) => `a partition of ${master} and its client for ${formatExactMs(forMs)}`,
});

/** Enough for a change of the deployment. The simplest first. `longMs` must outlast a failover in both states. */
export function basicFollowUpsOf(longMs: number): FollowUpRow[] {
  const singles = [NEXT_CRASH, HOST_LOSS, QUICK_RESTART, RESTARTS, FAILOVER, partitionOf(longMs)];
  return [...singles, afterRestarts(NEXT_CRASH), afterFailover(NEXT_CRASH)];
}

/**
 * For actions, which can also set one node apart from the others, or from its files.
 * @param hasChangedFiles An edit takes effect only at a restart, and a failover before that overwrites it.
 */
export function followUpsOf(longMs: number, hasChangedFiles = false): FollowUpRow[] {
  const rejoin: FollowUpRow = {
    name: 'rejoin',
    faults: [crashFor(longMs)],
    contains: [NEXT_CRASH.name],
    describe: (master) => `a crash of ${master} for ${formatExactMs(longMs)}`,
  };
  const partition = partitionOf(longMs);
  const rows = [
    ...basicFollowUpsOf(longMs),
    POWER_LOSS,
    PAUSE,
    rejoin,
    afterRestarts(HOST_LOSS),
    ...[HOST_LOSS, QUICK_RESTART, POWER_LOSS, partition].map(afterFailover),
  ];
  if (!hasChangedFiles) return rows;
  return [...rows, SENTINEL_RESTARTS, ...[QUICK_RESTART, partition].map(afterFailover).map(afterRestarts)];
}
