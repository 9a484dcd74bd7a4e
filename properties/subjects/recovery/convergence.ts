import { writeDenial } from '../../../models/redis/refuse.ts';
import type { SentinelState } from '../../../models/sentinel/state.ts';
import { monitorsOf } from '../../../src/experiment/runner/elections.ts';
import { masterGroupsOf } from '../../../src/simulation/run/masterGroups.ts';
import { defineProperty, type PropertyScope } from '../../definition/defineProperty.ts';
import { keepsConfigFiles } from '../../definition/preconditions.ts';
import { networkOf } from '../../records/networkRecord.ts';
import { observeSentinels } from '../../records/observeSentinels.ts';
import type { SentinelRecord } from '../../records/sentinelRecord.ts';
import { mayHaveBadSettings, serverRecordsOf } from '../../records/serverRecord.ts';
import { stateOf } from '../replication/onEachServer.ts';
import { downForMs, majoritySideOf, type Obstacle, obstaclesOf, type Side } from './majoritySide.ts';
import { discoveringClientsOf, lastAcknowledgedMs } from './writesResume.ts';

function announcesConfiguredPort({ node, cluster, process }: SentinelRecord): boolean {
  const { config } = cluster.scenario.deployment.sentinels.find(({ name }) => name === node)!;
  return (process.state as SentinelState).announcePort === config.announcePort;
}

/** True if every fault of the group has been undone, and SENTINEL SET has raised no timeout above the time that was given. */
function isHealed(
  scope: PropertyScope,
  { group, members, voters, servers }: Side,
  initialConditions: string,
): boolean {
  const { scenario, world } = scope.cluster;
  const { network, machines, names, lostNames } = world.state;
  const configured = monitorsOf(scenario.deployment, group);
  return (
    members.length === group.servers.length + group.sentinels.length &&
    voters.length === group.sentinels.length &&
    // A failed save stays in force until the next one, and FAILOVER without TIMEOUT can wait for ever.
    servers.map(stateOf).every((state) => writeDenial(state!) === null && state!.failover.phase === 'none') &&
    networkConditionsText(scope) === initialConditions &&
    network.isolation.every((number) => number === 0) &&
    machines.every(({ diskWritable, name }) => diskWritable && names.has(name) && !lostNames.has(name)) &&
    voters.every(
      ({ record, master }) =>
        !record.isInTilt &&
        announcesConfiguredPort(record) &&
        configured.some(
          ({ downAfterMs, failoverTimeoutMs }) =>
            master.downAfterMs <= downAfterMs && master.failoverTimeoutMs <= failoverTimeoutMs,
        ),
    )
  );
}

/** The conditions of every network path, as one comparable string. */
function networkConditionsText({ cluster }: PropertyScope): string {
  return cluster.world.network.paths
    .map(
      (path) =>
        `${path.cuts} ${path.latencyUs} ${path.jitterUs} ${path.lossPerMillion} ${path.bandwidthBytesPerSecond}`,
    )
    .join();
}

/** A lost packet can cause a short SDOWN, and single writes may be refused (R-MINREP-10). */
const MAX_GAP_MS = 10_000;

function roleProblemsOf({ group, servers, voters }: Side): string[] {
  const masters = servers.filter(({ config }) => config.replicaof === null).map(({ node }) => node);
  const problems: string[] = [];
  const discoverable = voters.map(({ record }) => record.node);
  for (const server of servers) {
    const { node, process, cluster } = server;
    const { phase, connection } = stateOf(server)!.link;
    const upstream = cluster.world.state.processes[process.ends[connection ?? 0]?.peer.process ?? -1]?.name;
    if (masters.includes(upstream ?? node)) discoverable.push(node);
    if (masters.includes(node)) continue;
    if (phase !== 'connected') problems.push(`${node} is not connected to its master`);
    // Sentinel does not discover the replica of a replica.
    else if (
      upstream !== undefined &&
      !masters.includes(upstream) &&
      voters.some(({ entriesOf }) => entriesOf(node).length > 0)
    )
      problems.push(`${node} follows the replica ${upstream}`);
  }
  if (masters.length !== 1)
    problems.push(
      `${masters.length} masters in the group of ${group.master}${masters.length === 0 ? '' : ` (${masters.join(', ')})`}`,
    );
  for (const { record, master, announced } of voters) {
    if (!masters.includes(announced))
      problems.push(
        `${record.node} reports ${announced || master.address.hostname} as master of ${group.name}`,
      );
    if (downForMs(record, master) > MAX_GAP_MS)
      problems.push(`${record.node} marks ${announced || master.address.hostname} as down`);
  }
  if (problems.length > 0) return problems;
  return voters.flatMap(({ record, entriesOf }) =>
    discoverable.flatMap((node) => {
      const count = entriesOf(node).filter((entry) => downForMs(record, entry) <= MAX_GAP_MS).length;
      // S-HOST-4, S-HOST-7: a hostname and an address can be two entries.
      const mayRepeat = record.hasFailedLookup || !record.isKnown || record.configFile.announceHostnames;
      return node === record.node || count === 1 || (count > 1 && mayRepeat)
        ? []
        : `${record.node} has ${count} working entries for ${node}`;
    }),
  );
}

function clientProblemsOf(scope: PropertyScope, { group }: Side): string[] {
  return discoveringClientsOf(scope, group)
    .filter(
      (client) =>
        scope.nowMs() - lastAcknowledgedMs(scope, client) > MAX_GAP_MS + (2 * client.writeUs!) / 1000,
    )
    .map(({ name }) => `${name} had no write acknowledged in the last 10 s`);
}

/** With `hasExceptions`, a group is not judged if operators or overlapping failovers have left it a known obstacle. */
function checkConvergence(scope: PropertyScope, hasExceptions: boolean): void {
  const initialConditions = networkConditionsText(scope);
  const servers = serverRecordsOf(scope);
  observeSentinels(scope);
  networkOf(scope);
  const elections = new Map<string, number>();
  /** The nodes whose role or settings an operator has changed, or whose role was not saved. */
  const changed = new Set<string>();
  scope.on('+elected-leader', ({ master }) => elections.set(master, (elections.get(master) ?? 0) + 1));
  scope.on(['+set', 'user-failover'], ({ node }) => changed.add(node));
  scope.on('role-changed', ({ node }, { process }) => servers[process]!.isSavingRole || changed.add(node));
  scope.atEnd(() => {
    for (const group of masterGroupsOf(scope.cluster.scenario.deployment)) {
      const side = majoritySideOf(scope, group);
      if (!isHealed(scope, side, initialConditions)) continue;
      const obstacles = obstaclesOf(scope, side);
      const wasChanged =
        side.members.some(({ node }) => changed.has(node)) ||
        side.voters.some(({ record }) => record.hasForgotten);
      const wasUpset = wasChanged || (elections.get(group.name) ?? 0) > 1;
      const isExcuse = (obstacle: Obstacle): boolean =>
        obstacle !== 'refused-writes' &&
        (wasUpset || (obstacle !== 'equal-epochs' && mayHaveBadSettings(side.servers)));
      if (hasExceptions && obstacles.some(isExcuse)) continue;
      const problems = [
        ...roleProblemsOf(side),
        ...(obstacles.includes('refused-writes') ? [] : clientProblemsOf(scope, side)),
      ];
      if (problems.length > 0) scope.fail(problems.join('; '));
      // At maxmemory, the run does not show whether writes would succeed.
      else if (
        !obstacles.includes('refused-writes') ||
        !side.servers.some((server) => stateOf(server)!.isFull)
      )
        scope.markExercised();
    }
  });
}

const SHARED_FIELDS = {
  precondition: 'healed',
  parameters: ['down-after-milliseconds', 'failover-timeout', 'min-replicas-to-write'],
  formula: '90 s + 2 × down-after-milliseconds + 10 × failover-timeout after the last action',
  exercisedWhen: 'the run had faults, all were repaired, and no memory was full',
} as const;

const WRITES_FLOW_ASSUMPTION =
  'a client that uses Sentinel discovery and a timeout must have a write acknowledged in the last 10 s, unless min-replicas-to-write or WAIT exceeds the number of replicas or min-replicas-max-lag is at most 1 (R-MINREP-10)';

export const convergence = defineProperty({
  ...SHARED_FIELDS,
  name: 'convergence',
  dependsOnSettings: true,
  exercisedWhen: `${SHARED_FIELDS.exercisedWhen}, without pods and with writable config files`,
  statement:
    'After all faults are repaired, each group ends with one master. All Sentinels report it, all replicas are connected, and writes succeed.',
  assumptions: [
    WRITES_FLOW_ASSUMPTION,
    'there are no pods, and every node can write its config file (otherwise a server may restart as a replica of its own replica)',
    'a group is not judged if random settings, commands, unsaved config files or overlapping failovers leave it outside the assumptions of writes-resume',
  ],
  rules: ['S-HELLO-10', 'S-ROLE-5', 'S-ROLE-6', 'S-SWITCH-2', 'S-ELECT-7'],
  check(scope) {
    if (keepsConfigFiles(scope.cluster.scenario.deployment)) checkConvergence(scope, true);
  },
});

export const convergenceAlways = defineProperty({
  ...SHARED_FIELDS,
  name: 'convergence-always',
  statement: 'The cluster converges even after operator commands, full disks or overlapping failovers.',
  assumptions: [WRITES_FLOW_ASSUMPTION],
  rules: ['S-FORCE-4', 'S-SWITCH-8', 'S-HELLO-10'],
  holds: false,
  counterexample: 'convergence-always',
  check: (scope) => checkConvergence(scope, false),
});
