/** From a scenario to a world: machines, addresses, processes and the state they start from. */

import { clientBehaviour } from '../../../models/client/client.ts';
import type { ApplicationSpec, Shares } from '../../../models/client/libraries/application.ts';
import { findLibrary, libraryBehaviour } from '../../../models/client/libraries/index.ts';
import { type OperatorSpec, operatorBehaviour } from '../../../models/client/operator.ts';
import type { ClientSpec } from '../../../models/client/state.ts';
import { RETRY_US, SET, type Task, wantedBy } from '../../../models/client/tasks.ts';
import { DEFAULT_MACHINE, type Machine } from '../../../models/machine.ts';
import { setConditions } from '../../../models/network/conditions.ts';
import { HOST_NETWORK } from '../../../models/network/membership.ts';
import { below, bitsOf } from '../../../models/random.ts';
import { type RedisSpec, redisBehaviour } from '../../../models/redis/index.ts';
import { type SentinelSpec, sentinelBehaviour } from '../../../models/sentinel/index.ts';
import { askerAt, operatorAt } from '../../domain/deployment/credentials.ts';
import type { RedisNode, SentinelNode } from '../../domain/deployment/deployment.ts';
import { saysPrimary } from '../../domain/deployment/versions.ts';
import { DEFAULT_CONDITIONS } from '../../domain/scenario/defaults.ts';
import type { ClientPlan, LibraryPlan, Scenario } from '../../domain/scenario/scenario.ts';
import type { Program } from '../../engine/program.ts';
import { World } from '../../engine/world.ts';
import { memoize } from '../../util/memoize.ts';
import { sentinelConfig } from './sentinelConfig.ts';
import { hostFor, type Sites, sitesOf } from './sites.ts';

/** How a run is simulated; the results must not depend on it. */
export interface SimulationMode {
  /** Every timer tick is an event of its own, as in the real programs. */
  readonly literalTicks: boolean;
  /** Keeps what processes write into their logs. */
  readonly keepsLogs?: true;
  /** Lets somebody listen to each client. */
  readonly overhear?: (client: Program) => Program;
}

/** A world with what a run needs to know about it. */
export interface Cluster {
  readonly world: World;
  readonly scenario: Scenario;
  /** Node or client name → process. */
  readonly processByName: ReadonlyMap<string, number>;
  /** Node name → the process of the operator at its command line. */
  readonly operators: ReadonlyMap<string, number>;
  /** Numeric address → node name. */
  readonly nameByAddress: ReadonlyMap<string, string>;
}

const NO_BOOT_TIME = { min: 0, max: 0 };
const READ: Task = { command: 'GET', name: '', timeoutMs: 0 };

function redisProgram(node: RedisNode, machine: number, scenario: Scenario, mode: SimulationMode): Program {
  const spec: RedisSpec = {
    config: node.config,
    configFile: node.configFile,
    told: node.told,
    machine: DEFAULT_MACHINE,
    dataset: scenario.dataset,
    literalCron: mode.literalTicks,
  };
  return program(node.name, machine, node.config.port, redisBehaviour, spec, DEFAULT_MACHINE);
}

/** What each Sentinel is started with, by its name. */
const sentinelSpecsOf = memoize((scenario: Scenario): ReadonlyMap<string, SentinelSpec> => {
  const { machines, aliases } = sitesOf(scenario);
  const addressOf = new Map([...machines.map(({ name, address }) => [name, address] as const), ...aliases]);
  const specOf = (node: SentinelNode): SentinelSpec => ({
    config: sentinelConfig(node, addressOf),
    saysPrimary: saysPrimary(node.server),
    configFile: node.configFile,
    machine: DEFAULT_MACHINE,
    literalTicks: false,
  });
  return new Map(scenario.deployment.sentinels.map((node) => [node.name, specOf(node)]));
});

function sentinelProgram(
  { name, config }: SentinelNode,
  machine: number,
  scenario: Scenario,
  { literalTicks }: SimulationMode,
): Program {
  const spec: SentinelSpec = { ...sentinelSpecsOf(scenario).get(name)!, literalTicks };
  return program(name, machine, config.port, sentinelBehaviour, spec, DEFAULT_MACHINE);
}

function program(
  name: string,
  machine: number,
  port: number,
  behaviour: Program['behaviour'],
  spec: unknown,
  { bootUs, killTeardownUs }: Pick<Machine, 'bootUs' | 'killTeardownUs'>,
): Program {
  return { name, machine, port, behaviour, spec, bootUs, killTeardownUs };
}

/** What a client does besides, or instead of, writing keys of its own, and how often. */
function workOf({ task = SET, writeUs, readsUs, library }: ClientPlan): Pick<ClientSpec, 'task' | 'writeUs'> {
  if (wantedBy(task) !== null) return { task, writeUs: RETRY_US };
  return library !== undefined && readsUs !== null ? { task: READ, writeUs: readsUs } : { task, writeUs };
}

function clientSpec(
  plan: ClientPlan,
  name: string,
  scenario: Scenario,
  sites: Sites,
  seed: number,
): ClientSpec | null {
  const { redis, sentinels } = scenario.deployment;
  const { task, writeUs } = workOf(plan);
  if (writeUs === null && plan.readsUs === null) return null;
  const asked =
    plan.discover === null ? [] : plan.discover === 'sentinel' ? sentinels : namedSentinels(plan, sentinels);
  const direct = redis.find((node) => node.name === plan.connect);
  return {
    name,
    task,
    masterName: plan.master ?? sentinels[0]?.config.masters[0]?.name ?? 'mymaster',
    sentinels: asked.map(({ name, config }) => ({
      host: sentinelFor(plan, name, scenario, sites),
      port: config.port,
      ...askerAt(config),
    })),
    direct:
      direct === undefined
        ? null
        : { host: hostFor(plan.name, direct.name, sites), port: direct.config.port },
    rediscover: plan.rediscover,
    writeUs,
    timeoutUs: plan.timeoutUs,
    subscribe: plan.subscribe,
    user: plan.user,
    password: plan.password,
    firstWriteUs: firstWithin(writeUs ?? 1, `${name}/start`, seed),
    reads:
      plan.readsUs === null
        ? null
        : { everyUs: plan.readsUs, firstUs: firstWithin(plan.readsUs, `${name}/first-read`, seed) },
  };
}

/**
 * Libraries know containers by name, and others by address, as Sentinels tell it: one that has a name besides is asked twice by ioredis and
 * node-redis.
 */
function sentinelFor(plan: ClientPlan, node: string, scenario: Scenario, sites: Sites): string {
  const { deployment, timeline } = scenario;
  const byName = deployment.containers || timeline.some(({ verb }) => verb.do === 'names');
  if (plan.library === undefined || byName) return hostFor(plan.name, node, sites);
  return sites.machines[sites.machineOf.get(node)!]!.address;
}

/** A client that writes through a library gets what the plain one gets, and the library. */
function applicationSpec(
  spec: ClientSpec,
  { like, options }: LibraryPlan,
  busy: Shares | undefined,
): ApplicationSpec {
  const { name, task, masterName, sentinels, firstWriteUs, user, password } = spec;
  const { library, version } = findLibrary(like)!;
  const writeUs = spec.writeUs!;
  return {
    name,
    task,
    masterName,
    sentinels,
    firstWriteUs,
    user,
    password,
    writeUs,
    library,
    version,
    options,
    busy: busy ?? null,
  };
}

function clientProgram({ library, busy }: ClientPlan, spec: ClientSpec, machine: number): Program {
  const times = { bootUs: NO_BOOT_TIME, killTeardownUs: DEFAULT_MACHINE.killTeardownUs };
  return library === undefined
    ? program(spec.name, machine, 0, clientBehaviour, spec, times)
    : program(spec.name, machine, 0, libraryBehaviour, applicationSpec(spec, library, busy), times);
}

/** Each connection of a pool is served by a process of its own, the first under the client's name. */
export const processesOf = memoize(({ name, connections = 1 }: ClientPlan): readonly string[] =>
  Array.from({ length: connections }, (_, place) => (place === 0 ? name : `${name}/${place + 1}`)),
);

function firstWithin(periodUs: number, concern: string, seed: number): number {
  return below(bitsOf(seed, concern), periodUs);
}

function namedSentinels(plan: ClientPlan, sentinels: readonly SentinelNode[]): readonly SentinelNode[] {
  const names = plan.discover as readonly string[];
  return names.flatMap((name) => sentinels.filter((sentinel) => sentinel.name === name));
}

/** Builds the world of a scenario; nothing has started yet. */
export function createCluster(scenario: Scenario, seed: number, mode: SimulationMode): Cluster {
  const sites = sitesOf(scenario);
  const { machineOf, machines, aliases, routes } = sites;
  const { redis, sentinels } = scenario.deployment;
  const programs: Program[] = [
    ...redis.map((node) => redisProgram(node, machineOf.get(node.name)!, scenario, mode)),
    ...sentinels.map((node) => sentinelProgram(node, machineOf.get(node.name)!, scenario, mode)),
  ];
  for (const client of scenario.clients) {
    for (const name of processesOf(client)) {
      const spec = clientSpec(client, name, scenario, sites, seed);
      if (spec === null) continue;
      const own = clientProgram(client, spec, machineOf.get(client.name)!);
      programs.push(mode.overhear?.(own) ?? own);
    }
  }
  const operators = addOperators(programs, scenario, sites);
  const world = new World({
    seed,
    machines,
    aliases,
    routes,
    containers: scenario.deployment.containers && scenario.deployment.keepsNames !== true,
    programs,
    network: {
      latencyUs: scenario.network.latencyUs ?? DEFAULT_CONDITIONS.latencyUs,
      jitterUs: scenario.network.jitterUs ?? DEFAULT_CONDITIONS.jitterUs,
      lossPerMillion: scenario.network.lossPerMillion ?? DEFAULT_CONDITIONS.lossPerMillion,
    },
  });
  if (mode.keepsLogs === true) world.logs = [];
  const cluster: Cluster = {
    world,
    scenario,
    processByName: new Map(programs.map((each, index) => [each.name, index])),
    operators,
    nameByAddress: new Map(machines.map((machine) => [machine.address, machine.name])),
  };
  applyOverrides(cluster);
  return cluster;
}

/**
 * Commands of the timeline are typed at the node itself, so that a cut-off node can still be reached; redis-cli also at the host, where
 * it has a machine.
 */
function addOperators(
  programs: Program[],
  scenario: Scenario,
  { machineOf, machines }: Sites,
): Map<string, number> {
  const operators = new Map<string, number>();
  for (const node of [...scenario.deployment.redis, ...scenario.deployment.sentinels]) {
    operators.set(node.name, programs.length);
    const spec = { port: node.config.port, ...operatorAt(node) };
    programs.push(operatorProgram(node.name, machineOf.get(node.name)!, spec));
  }
  const host = machines.findIndex(({ name }) => name === HOST_NETWORK);
  if (host >= 0) {
    operators.set(HOST_NETWORK, programs.length);
    const spec = { port: 0, user: null, password: null };
    programs.push(operatorProgram(HOST_NETWORK, host, spec));
  }
  return operators;
}

function operatorProgram(at: string, machine: number, spec: OperatorSpec): Program {
  const times = { bootUs: NO_BOOT_TIME, killTeardownUs: NO_BOOT_TIME };
  return program(`operator@${at}`, machine, 0, operatorBehaviour, spec, times);
}

function applyOverrides({ scenario, world, processByName }: Cluster): void {
  const machinesOf = (names: readonly string[]) =>
    names
      .flatMap((name) => scenario.deployment.boxes.get(name) ?? [name])
      .flatMap((name) => {
        const process = processByName.get(name);
        return process === undefined ? [] : [world.plan.programs[process]!.machine];
      });
  for (const { between, ...conditions } of scenario.network.overrides) {
    for (const from of machinesOf(between[0])) {
      for (const to of machinesOf(between[1])) {
        setConditions(world.network, from, to, conditions);
        setConditions(world.network, to, from, conditions);
      }
    }
  }
}
