/** The follow-up faults: a few common ones, of which each shows mistakes that the others hide. */

import { masterByName } from '../../../models/sentinel/state.ts';
import { podOfNode } from '../../domain/deployment/platforms/pods.ts';
import { OTHER_NODES } from '../../domain/scenario/targets.ts';
import { runningRedis, runningSentinels } from '../../simulation/run/nodeRoles.ts';
import { isStandIn } from '../../simulation/run/trialClients.ts';
import {
  hostLossIn,
  MASTER_CRASH,
  nodesOnHostOf,
  type TrialFault,
} from '../../simulation/run/trialFaults.ts';
import { formatExactMs } from '../../util/text/format.ts';
import { SECOND_US } from '../../util/time.ts';
import { containerCrash, plannedFailover } from '../faults/catalogue.ts';

export interface FollowUpRow {
  readonly name: string;
  readonly faults: readonly TrialFault[];
  /** A noun phrase. It names the master, because there may be several. */
  describe(master: string): string;
}

/** Too short for a failover, so the replicas copy whatever the master loads. A new pod would come too late. */
const QUICK_RESTART: TrialFault = {
  aimAt({ cluster, master }) {
    if (podOfNode(cluster.scenario.deployment, master) !== undefined)
      return { verb: containerCrash([master]).begin[0]!, option: `crash-container ${master}` };
    return { verb: { do: 'kill', target: [master], forUs: SECOND_US }, option: `crash ${master} for 1s` };
  },
};

/** The master returns when another has taken over, and must become a replica with what its files say. */
const crashFor = (forMs: number): TrialFault => ({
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

/** The simplest first. `longMs` must outlast a failover in both states. */
export function followUpsOf(longMs: number): FollowUpRow[] {
  return [
    NEXT_CRASH,
    {
      name: 'host-loss',
      faults: [hostLossIn()],
      describe: (master) => `the loss of the host of ${master}`,
    },
    { name: 'quick-restart', faults: [QUICK_RESTART], describe: (master) => `a quick restart of ${master}` },
    {
      name: 'other-restarts',
      faults: [OTHER_RESTARTS],
      describe: (master) => `a restart of all nodes but ${master}`,
    },
    {
      name: 'failover',
      faults: [PLANNED_FAILOVER],
      describe: (master) => `a planned failover from ${master}`,
    },
    {
      name: 'rejoin',
      faults: [crashFor(longMs)],
      describe: (master) => `a crash of ${master} for ${formatExactMs(longMs)}`,
    },
    {
      name: 'partition',
      faults: [partitionFor(longMs)],
      describe: (master) => `a partition of ${master} and its client for ${formatExactMs(longMs)}`,
    },
    {
      name: 'crash-after-restarts',
      faults: [OTHER_RESTARTS, MASTER_CRASH],
      describe: (master) => `a crash of ${master} after a restart of the other nodes`,
    },
    {
      name: 'crash-after-failover',
      faults: [PLANNED_FAILOVER, MASTER_CRASH],
      describe: (master) => `a crash of the new master after a planned failover from ${master}`,
    },
    {
      name: 'restart-after-failover',
      faults: [PLANNED_FAILOVER, QUICK_RESTART],
      describe: (master) => `a quick restart of the new master after a planned failover from ${master}`,
    },
  ];
}
