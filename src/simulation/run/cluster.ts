/** Builds a world from a scenario: its machines, addresses, processes and their initial state. */

import { clientBehaviour } from '../../../models/client/client.ts';
import type { ApplicationSpec, CpuLoadRange } from '../../../models/client/libraries/application.ts';
import { findLibrary, libraryBehaviour } from '../../../models/client/libraries/index.ts';
import { type OperatorSpec, operatorBehaviour } from '../../../models/client/operator.ts';
import type { ClientSpec } from '../../../models/client/state.ts';
import { CONSUMER_RETRY_US, receivedKindOf, SET, type Task } from '../../../models/client/tasks.ts';
import { DEFAULT_MACHINE, type Machine } from '../../../models/machine.ts';
import { type HostPort, LOOPBACK } from '../../../models/network/address.ts';
import { setConditions } from '../../../models/network/conditions.ts';
import { HOST_NETWORK } from '../../../models/network/membership.ts';
import { bandwidthOf } from '../../../models/network/throughput.ts';
import { below, bitsOf } from '../../../models/random.ts';
import { type RedisSpec, redisBehaviour } from '../../../models/redis/index.ts';
import { type SentinelSpec, sentinelBehaviour } from '../../../models/sentinel/index.ts';
import { tlsOf } from '../../../models/tls.ts';
import { operatorCredentials } from '../../domain/deployment/credentials.ts';
import type { RedisNode, SentinelNode } from '../../domain/deployment/deployment.ts';
import { nodeIn } from '../../domain/deployment/deployment.ts';
import { groupsOf } from '../../domain/deployment/placement.ts';
import type { ContainerSetup } from '../../domain/deployment/platforms/containerSetup.ts';
import { inClusterEndpoint } from '../../domain/deployment/platforms/pods.ts';
import { proxyNamed } from '../../domain/deployment/platforms/proxy.ts';
import { moduleSpecOf } from '../../domain/deployment/versions/addedModules.ts';
import { refusesConfigFile, serverTraitsOf, traitsOf } from '../../domain/deployment/versions/versions.ts';
import {
  sentinelCredentialsOf,
  sentinelsOf,
  serverCredentialsOf,
} from '../../domain/scenario/clientCredentials.ts';
import { DEFAULT_CONDITIONS } from '../../domain/scenario/defaults.ts';
import { mixVersions } from '../../domain/scenario/nextVersion.ts';
import { initialKeysOf, linkOverridesOf } from '../../domain/scenario/runConditions.ts';
import type { ClientPlan, LibraryPlan, Scenario } from '../../domain/scenario/scenario.ts';
import { serverMachineOf, storedValueBytesOf } from '../../domain/scenario/snapshotCosts.ts';
import { assertSupportedTask } from '../../domain/scenario/supportedTasks.ts';
import { World } from '../../engine/world.ts';
import { NO_PORT, type Program } from '../../engine/worldPlan.ts';
import { memoize } from '../../util/memoize.ts';
import { textAsBytes } from '../../util/text/rawBytes.ts';
import { followVersions } from './currentDeployment.ts';
import { addressPlanOf } from './dynamicAddresses.ts';
import { clientProcessNames, hostFor, type MachineLayout, machineLayoutOf } from './machineLayout.ts';
import { clientVersionsOf } from './nextClients.ts';
import { platformFor } from './platform.ts';
import { proxyPrograms } from './proxies.ts';
import { hasContainer } from './scriptedNodes.ts';
import { sentinelConfig } from './sentinelConfig.ts';
import { serverLimitsOf } from './serverLimits.ts';

/** Options for how a run is simulated. They must not affect the results. */
export interface SimulationMode {
  /** True to simulate every timer tick as the real programs do, instead of skipping idle ticks. */
  readonly literalTicks: boolean;
  /** Collects the logs of all processes. */
  readonly keepsLogs?: true;
  /** Added to the wall clock of every machine. Only its fraction of a second shifts timers. */
  readonly clockOffsetUs?: number;
  /** Nodes that stay down until an action starts them. */
  readonly notStarted?: ReadonlySet<string>;
  /** The nodes that later entries will add. Default: those of the scenario's timeline. */
  readonly absent?: readonly string[];
  /** Replaces the deployment's containers by a superset, in which a user can run commands. */
  readonly containerSetup?: ContainerSetup;
  /** Wraps each client's program, for example to trace its traffic. */
  readonly overhear?: (client: Program) => Program;
  /** Returns further programs, given the number of machines. Their processes come last, and the caller starts them. */
  readonly extraPrograms?: (machines: number) => readonly Program[];
}

/** A world, with its scenario and lookup tables for its nodes. */
export interface Cluster {
  readonly world: World;
  readonly scenario: Scenario;
  /** Node or client name → process index. */
  readonly processByName: ReadonlyMap<string, number>;
  /** Node name → index of the operator process, which sends commands from that node's machine. */
  readonly operators: ReadonlyMap<string, number>;
  /** First IP address → node name. */
  readonly nameByAddress: ReadonlyMap<string, string>;
}

/** Creates a value once for each world. */
export function oncePerCluster<Value>(create: (cluster: Cluster) => Value): (cluster: Cluster) => Value {
  return (cluster) => cluster.world.observer(create, cluster);
}

export const OPERATOR_PREFIX = 'operator@';
const NO_BOOT_TIME = { min: 0, max: 0 };
const READ: Task = { command: 'GET', name: '', timeoutMs: 0 };

function redisProgram(node: RedisNode, machine: number, scenario: Scenario, mode: SimulationMode): Program {
  const spec: RedisSpec = {
    configFile: node.configFile,
    // A script that runs again at each start needs no approximation.
    told: hasContainer(scenario.deployment, node.name) ? undefined : node.told,
    traits: serverTraitsOf(node),
    machine: serverMachineOf(scenario),
    limits: serverLimitsOf(scenario, node, mode.containerSetup !== undefined),
    dataset: {
      keys: initialKeysOf(scenario, node),
      valueBytes: scenario.dataset.valueBytes,
      storedValueBytes: storedValueBytesOf(scenario, node.config),
    },
    literalCron: mode.literalTicks,
    ...moduleSpecOf(node, hasContainer(scenario.deployment, node.name)),
  };
  return nodeProgram(node, machine, redisBehaviour, spec);
}

/** Returns the start-up parameters of each Sentinel, by name. */
const sentinelSpecsOf = memoize(
  (scenario: Scenario): ReadonlyMap<string, Omit<SentinelSpec, 'literalTicks'>> => {
    const { machines, aliases } = machineLayoutOf(scenario);
    const addressOf = new Map([...machines.map(({ name, address }) => [name, address] as const), ...aliases]);
    const specOf = (node: SentinelNode): Omit<SentinelSpec, 'literalTicks'> => ({
      config: sentinelConfig(node, addressOf),
      traits: traitsOf(node.server),
      configFile: refusesConfigFile(node) ? 'read-only' : node.configFile,
      machine: DEFAULT_MACHINE,
    });
    return new Map(scenario.deployment.sentinels.map((node) => [node.name, specOf(node)]));
  },
);

function sentinelProgram(
  node: SentinelNode,
  machine: number,
  scenario: Scenario,
  { literalTicks }: SimulationMode,
): Program {
  const spec: SentinelSpec = { literalTicks, ...sentinelSpecsOf(scenario).get(node.name)! };
  return nodeProgram(node, machine, sentinelBehaviour, spec);
}

function nodePrograms(scenario: Scenario, mode: SimulationMode): Program[] {
  const { next, ...rest } = scenario;
  const { machineOf } = machineLayoutOf(scenario);
  const { redis, sentinels } = scenario.deployment;
  const programs = [
    ...redis.map((node) => redisProgram(node, machineOf.get(node.name)!, scenario, mode)),
    ...sentinels.map((node) => sentinelProgram(node, machineOf.get(node.name)!, scenario, mode)),
  ];
  if (next === undefined) return programs;
  const names = programs.map(({ name }) => name);
  const updated = nodePrograms(
    { ...rest, deployment: mixVersions(rest.deployment, next.deployment, names) },
    mode,
  );
  return programs.map((each, index) => ({ ...each, nextSpec: updated[index]!.spec }));
}

function nodeProgram(
  { name, config, neverStarts }: RedisNode | SentinelNode,
  machine: number,
  behaviour: Program['behaviour'],
  spec: unknown,
): Program {
  return {
    tls: tlsOf(config),
    neverStarts,
    ...createProgram(name, machine, config.port, behaviour, spec, DEFAULT_MACHINE),
  };
}

function createProgram(
  name: string,
  machine: number,
  port: number,
  behaviour: Program['behaviour'],
  spec: unknown,
  { bootUs, killTeardownUs }: Pick<Machine, 'bootUs' | 'killTeardownUs'>,
): Program {
  return { name, machine, port, behaviour, spec, bootUs, killTeardownUs };
}

/** Returns a client's task and the interval between its requests. */
function workloadOf({
  task: planned = SET,
  writeUs,
  readsUs,
  library,
}: ClientPlan): Pick<ClientSpec, 'task' | 'writeUs'> {
  // A queue is a key, which commands of the timeline and real clients name in bytes.
  const task = /PUSH|POP/.test(planned.command) ? { ...planned, name: textAsBytes(planned.name) } : planned;
  if (receivedKindOf(task) !== null) return { task, writeUs: CONSUMER_RETRY_US };
  return library !== undefined && readsUs !== null ? { task: READ, writeUs: readsUs } : { task, writeUs };
}

function clientSpec(
  plan: ClientPlan,
  scenario: Scenario,
  layout: MachineLayout,
  seed: number,
): ClientSpec | null {
  const { redis, sentinels } = scenario.deployment;
  const { name } = plan;
  const { task, writeUs } = workloadOf(plan);
  if (writeUs === null && plan.readsUs === null) return null;
  const direct = redis.find((node) => node.name === plan.connect);
  return {
    name,
    task,
    masterName: plan.master ?? sentinels[0]?.config.masters[0]?.name ?? 'mymaster',
    sentinels: sentinelsOf(plan, scenario.deployment).map((node) => ({
      host: sentinelHostFor(plan, node.name, scenario, layout),
      port: node.config.port,
      ...podEndpointFor(plan, node, scenario, layout),
      ...sentinelCredentialsOf(plan, node),
    })),
    direct:
      direct === undefined
        ? (proxyNamed(scenario.deployment, plan.connect)?.endpoint ?? null)
        : (podEndpointFor(plan, direct, scenario, layout) ?? {
            host: hostFor(plan.name, direct.name, layout),
            port: direct.config.port,
          }),
    rediscover: plan.rediscover,
    writeUs,
    timeoutUs: plan.timeoutUs,
    waitReplicas: scenario.workload?.waitReplicas ?? 0,
    subscribe: plan.subscribe,
    ...serverCredentialsOf(plan),
    firstWriteUs: randomPhaseUs(writeUs ?? 1, `${name}/start`, seed),
    reads:
      plan.readsUs === null
        ? null
        : { everyUs: plan.readsUs, firstUs: randomPhaseUs(plan.readsUs, `${name}/first-read`, seed) },
  };
}

/** Undefined unless the node runs in a pod. A client in the same pod is a sidecar, and uses localhost. */
function podEndpointFor(
  plan: ClientPlan,
  node: RedisNode | SentinelNode,
  { deployment }: Scenario,
  { machineOf }: MachineLayout,
): HostPort | undefined {
  const endpoint = inClusterEndpoint(deployment, node);
  const isSidecar = endpoint !== undefined && machineOf.get(plan.name) === machineOf.get(node.name);
  return isSidecar ? { host: LOOPBACK, port: node.config.port } : endpoint;
}

/**
 * Returns the host under which a client knows a Sentinel. A client library gets the IP address, which is also
 * what other Sentinels report; given a hostname, ioredis and node-redis would ask the same Sentinel twice, by
 * name and by address. With containers or DNS faults the library gets the hostname, despite that.
 */
function sentinelHostFor(plan: ClientPlan, node: string, scenario: Scenario, layout: MachineLayout): string {
  const { deployment, timeline } = scenario;
  const byName = deployment.containers || timeline.some(({ verb }) => verb.do === 'names');
  if (plan.library === undefined || byName) return hostFor(plan.name, node, layout);
  return layout.machines[layout.machineOf.get(node)!]!.address;
}

/**
 * Returns the parameters of a client that uses a library: those of the built-in client, plus the library's.
 */
function applicationSpec(
  spec: ClientSpec,
  { like, options, framework }: LibraryPlan,
  busy: CpuLoadRange | undefined,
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
    ...(framework === undefined ? {} : { framework }),
    options,
    busy: busy ?? null,
  };
}

function clientProgram(plan: ClientPlan, spec: ClientSpec, machine: number): Program {
  assertSupportedTask(plan);
  const { library, busy } = plan;
  const times = { bootUs: NO_BOOT_TIME, killTeardownUs: DEFAULT_MACHINE.killTeardownUs };
  return library === undefined
    ? createProgram(spec.name, machine, 0, clientBehaviour, spec, times)
    : createProgram(spec.name, machine, 0, libraryBehaviour, applicationSpec(spec, library, busy), times);
}

const withNextSpec = (program: Program, nextSpec: unknown): Program =>
  !nextSpec || JSON.stringify(nextSpec) === JSON.stringify(program.spec) ? program : { ...program, nextSpec };

function randomPhaseUs(periodUs: number, concern: string, seed: number): number {
  return below(bitsOf(seed, concern), periodUs);
}

/** Builds the world of a scenario, with all processes still down. */
export function createCluster(scenario: Scenario, seed: number, mode: SimulationMode): Cluster {
  const layout = machineLayoutOf(scenario);
  const { machineOf, machines, aliases, routes } = layout;
  const deployment = mode.containerSetup
    ? { ...scenario.deployment, containerSetup: mode.containerSetup }
    : scenario.deployment;
  const { proxies } = deployment;
  const platform = platformFor(deployment);
  const platformPlan = platform?.planOf(deployment, machines, seed);
  const programs = nodePrograms(scenario, mode);
  for (const client of scenario.clients) {
    for (const name of clientProcessNames(client, scenario.deployment)) {
      // A library cannot connect without the Sentinels, so the generic client takes over beside a later master.
      const { library: _, ...generic } = client;
      const plan = { ...(client.followsMaster && name !== client.name ? generic : client), name };
      const [spec = null, nextSpec] = clientVersionsOf(plan, scenario).map((each) =>
        clientSpec(...each, layout, seed),
      );
      if (spec === null) continue;
      const own = withNextSpec(clientProgram(plan, spec, machineOf.get(name)!), nextSpec);
      programs.push(mode.overhear?.(own) ?? own);
    }
  }
  const operators = addOperators(programs, scenario, layout);
  if (proxies !== undefined) programs.push(...proxyPrograms(proxies, machineOf));
  programs.push(...(platformPlan?.programs ?? []));
  programs.push(...(mode.extraPrograms?.(machines.length) ?? []));
  const world = new World({
    seed,
    machines,
    aliases,
    routes,
    podNetwork: platformPlan?.podNetwork,
    containers: scenario.deployment.containers && scenario.deployment.keepsNames !== true,
    ideal: deployment.ideal,
    ...addressPlanOf(deployment, machineOf, seed),
    programs,
    network: {
      latencyUs: scenario.network.latencyUs ?? DEFAULT_CONDITIONS.latencyUs,
      jitterUs: scenario.network.jitterUs ?? DEFAULT_CONDITIONS.jitterUs,
      lossPerMillion: scenario.network.lossPerMillion ?? DEFAULT_CONDITIONS.lossPerMillion,
      bandwidthBytesPerSecond: bandwidthOf(scenario.network),
    },
  });
  if (mode.keepsLogs === true) world.logs = [];
  for (const machine of world.state.machines) machine.clockOffsetUs += mode.clockOffsetUs ?? 0;
  const cluster: Cluster = {
    world,
    scenario,
    processByName: new Map(programs.map((each, index) => [each.name, index])),
    operators,
    nameByAddress: new Map(machines.map((machine) => [machine.address, machine.name])),
  };
  platform?.attach(cluster, followVersions(deployment, scenario.next));
  applyOverrides(cluster);
  return cluster;
}

/**
 * Adds an operator, a helper process that sends timeline commands, on each node's machine, so that commands
 * also reach a partitioned node. If the Docker host has a simulated machine, it gets an operator too, for
 * redis-cli.
 */
function addOperators(
  programs: Program[],
  scenario: Scenario,
  { machineOf, machines }: MachineLayout,
): Map<string, number> {
  const operators = new Map<string, number>();
  for (const node of [...scenario.deployment.redis, ...scenario.deployment.sentinels]) {
    operators.set(node.name, programs.length);
    const spec = { port: node.config.port, ...operatorCredentials(node) };
    const next = scenario.next && nodeIn(scenario.next.deployment, node.name);
    const nextSpec = next && { ...spec, ...operatorCredentials(next) };
    programs.push(withNextSpec(operatorProgram(node.name, machineOf.get(node.name)!, spec), nextSpec));
  }
  const host = machines.findIndex(({ name }) => name === HOST_NETWORK);
  if (host >= 0) {
    operators.set(HOST_NETWORK, programs.length);
    const spec = { port: NO_PORT, user: null, password: null };
    programs.push(operatorProgram(HOST_NETWORK, host, spec));
  }
  return operators;
}

function operatorProgram(at: string, machine: number, spec: OperatorSpec): Program {
  const times = { bootUs: NO_BOOT_TIME, killTeardownUs: NO_BOOT_TIME };
  return createProgram(OPERATOR_PREFIX + at, machine, NO_PORT, operatorBehaviour, spec, times);
}

function applyOverrides({ scenario, world, processByName }: Cluster): void {
  const machinesOf = (names: readonly string[]) =>
    names
      .flatMap((name) => groupsOf(scenario.deployment).get(name) ?? [name])
      .flatMap((name) => {
        const process = processByName.get(name);
        return process === undefined ? [] : [world.plan.programs[process]!.machine];
      });
  for (const { between, ...conditions } of linkOverridesOf(scenario)) {
    for (const from of machinesOf(between[0])) {
      for (const to of machinesOf(between[1])) {
        setConditions(world.network, from, to, conditions);
        setConditions(world.network, to, from, conditions);
      }
    }
  }
}
