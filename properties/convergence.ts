/** What becomes of a cluster once everything is healed. */
import type { ClientState } from '../models/client/state.ts';
import { isReplica } from '../models/redis/state.ts';
import { type SentinelState, sentinelViews } from '../models/sentinel/index.ts';
import { masterByName } from '../models/sentinel/state.ts';
import type { Deployment } from '../src/domain/deployment/deployment.ts';
import { nodeAt } from '../src/simulation/run/addresses.ts';
import { groupOf } from '../src/simulation/run/roles.ts';
import { canWrite, isUnattended } from './arena.ts';
import { masterNamed } from './courses.ts';
import { entries, sentinels, servers } from './look.ts';
import { type CheckContext, type Checker, Findings, type Property, UNJUDGED } from './property.ts';

/** The conditions of every path, as one text. */
function conditionsOf({ cluster }: CheckContext): string {
  const { paths } = cluster.world.network;
  return paths.map((path) => `${path.latencyUs} ${path.jitterUs} ${path.lossPerMillion}`).join();
}

/** SENTINEL REMOVE and SET may have left it with other masters, or other times. */
function watchesAll({ sentinels: all }: Deployment, sentinel: string, state: SentinelState): boolean {
  const own = all.find(({ name }) => name === sentinel)!.config.masters;
  return own.every(({ name, downAfterMs, failoverTimeoutMs }) => {
    const record = masterByName(state, name);
    return record?.downAfterMs === downAfterMs && record.failoverTimeoutMs === failoverTimeoutMs;
  });
}

/** True when nothing that the timeline did is left. */
function isHealed(context: CheckContext, atFirst: string): boolean {
  const { cluster } = context;
  const { deployment } = cluster.scenario;
  const { network, machines, names } = cluster.world.state;
  const everybody = deployment.redis.length + deployment.sentinels.length;
  return (
    servers(cluster).length + sentinels(cluster).length === everybody &&
    network.paths.every(({ cuts }) => cuts === 0) &&
    conditionsOf(context) === atFirst &&
    network.isolation.every((number) => number === 0) &&
    machines.every(({ diskWritable, name }) => diskWritable && names.has(name)) &&
    sentinels(cluster).every(
      ({ process, state }) => !state.tilt && watchesAll(deployment, process.name, state),
    )
  );
}

/** What is wrong in the end with the servers of one group, and with the Sentinels that watch them. */
function faultsOf({ cluster }: CheckContext): string[] {
  const groups = groupOf(cluster);
  const faults: string[] = [];
  const masters = new Map<string, string[]>();
  for (const { process, state } of servers(cluster)) {
    const group = groups.get(process.name)!;
    if (!masters.has(group)) masters.set(group, []);
    if (!isReplica(state)) masters.get(group)!.push(process.name);
    else if (state.link.phase !== 'connected') faults.push(`${process.name} has no link to its master`);
  }
  for (const [group, names] of masters) {
    if (names.length !== 1) faults.push(`${names.length} masters where ${group} began: ${names.join(', ')}`);
  }
  for (const { process, state } of sentinels(cluster)) {
    for (const view of sentinelViews(state)) {
      const { ip, host, port } = view.address;
      const named = nodeAt(cluster, { host: ip, port }, process.name) ?? host;
      if (!(masters.get(groups.get(named) ?? '') ?? []).includes(named)) {
        faults.push(`${process.name} names ${named} as ${view.name}`);
      }
      if (view.flags.includes('s_down')) faults.push(`${process.name} holds ${named} for down`);
    }
  }
  return faults;
}

/** A client that can find the master writes at least this often; an acknowledgement may be refused now and then (R-MINREP-10). */
const FLOWS_US = 10_000_000;

/** True when a master refuses writes for want of replicas that its group does not have, or for a lag that flaps. */
function refusesForGood({ cluster }: CheckContext): boolean {
  const groups = groupOf(cluster);
  return servers(cluster).some(({ process, state }) => {
    const group = groups.get(process.name);
    const others = [...groups.values()].filter((each) => each === group).length - 1;
    const { minReplicasToWrite, minReplicasMaxLagSec } = state.config;
    return !isReplica(state) && (minReplicasToWrite > others || minReplicasMaxLagSec <= 1);
  });
}

/** Clients that ask the Sentinels, give up on silence, and have had no acknowledgement for long. */
function stalledClients(context: CheckContext): string[] {
  const { cluster } = context;
  const { state: world } = cluster.world;
  if (refusesForGood(context)) return [];
  return cluster.scenario.clients.flatMap(({ name, discover, timeoutUs, writeUs }) => {
    const process = cluster.processByName.get(name);
    if (process === undefined || discover === null || timeoutUs === null || writeUs === null) return [];
    const { ackedAtUs } = world.processes[process]!.state as ClientState;
    const last = ackedAtUs.at(-1) ?? Number.NEGATIVE_INFINITY;
    return world.nowUs - last > FLOWS_US + 2 * writeUs ? [`${name} has no write acknowledged`] : [];
  });
}

/** A configuration epoch that names two masters: no Sentinel gives up its own (S-HELLO-10). */
function isSplit({ cluster }: CheckContext): boolean {
  const named = new Map<string, string>();
  return sentinels(cluster).some(({ state }) =>
    entries(state, state.masterIds).some(({ name, configEpoch, address }) => {
      const key = `${name} ${configEpoch}`;
      const other = named.get(key) ?? address.ip;
      named.set(key, other);
      return other !== address.ip;
    }),
  );
}

/** `allowSplit`: a second failover may have overtaken the first at its leader. */
function checker(context: CheckContext, allowSplit: boolean): Checker {
  const atFirst = conditionsOf(context);
  const elections = new Map<string, number>();
  return {
    announced(announcement) {
      const name = masterNamed(announcement);
      elections.set(name, (elections.get(name) ?? 0) + 1);
    },
    end() {
      const findings = new Findings();
      if (!isHealed(context, atFirst)) return findings.verdict();
      findings.witness();
      const faults = [...faultsOf(context), ...stalledClients(context)];
      const mayBeSplit = allowSplit && Math.max(0, ...elections.values()) > 1;
      if (faults.length > 0 && !(mayBeSplit && isSplit(context))) findings.violate(faults.join('; '));
      return findings.verdict();
    },
  };
}

const COMMON = {
  arena: 'healed',
  parameters: ['down-after-milliseconds', 'failover-timeout', 'min-replicas-to-write'],
  formula: '90 s + 2 × down-after-milliseconds + 10 × failover-timeout after the last action',
  witness: 'something was done, and all of it was undone',
  hears: ['+elected-leader'],
} as const;

const WRITES_FLOW =
  'writes flow to clients that ask the Sentinels and give up on silence: one is acknowledged in the last 10 s, unless min-replicas-to-write asks for more replicas than there are or min-replicas-max-lag is 1 (R-MINREP-10)';

export const convergence: Property = {
  ...COMMON,
  name: 'convergence',
  statement:
    'When everything is healed there is, in time, one master in each group, named by every Sentinel, with all others linked, and writes flow.',
  assumptions: [
    WRITES_FLOW,
    'the run is unattended to its end; a server that cannot write its file may come back as a replica of its own replica',
    'a second failover may overtake the first at its leader, and leave two masters under one configuration epoch (S-HELLO-10, S-SWITCH-2, S-ELECT-7)',
  ],
  rules: ['S-HELLO-10', 'S-ROLE-5', 'S-ROLE-6', 'S-SWITCH-2', 'S-ELECT-7'],
  holds: true,
  begin(context) {
    const { scenario } = context.cluster;
    const isJudged = isUnattended(scenario) && canWrite(scenario.deployment.redis);
    return isJudged ? checker(context, true) : UNJUDGED;
  },
};

export const convergenceAlways: Property = {
  ...COMMON,
  name: 'convergence-always',
  statement: 'The same, whatever was done before: by operators, with full disks, or by a second failover.',
  assumptions: [WRITES_FLOW],
  rules: ['S-FORCE-4', 'S-SWITCH-8', 'S-HELLO-10'],
  holds: false,
  counterexample: 'convergence-always',
  begin: (context) => checker(context, false),
};
