/** A simulation that code outside it connects to. It has no end, and is at time zero once it is created. */

import { listensOn } from '../../../../models/tls.ts';
import { withHostNamesFreeFor } from '../../../domain/deployment/placement.ts';
import { DEFAULT_CLIENT } from '../../../domain/scenario/defaults.ts';
import type { PreparedRun } from '../../../domain/scenario/preparedRun.ts';
import type { Scenario } from '../../../domain/scenario/scenario.ts';
import type { Program } from '../../../engine/worldPlan.ts';
import { destinationOf } from '../../../simulation/run/addressResolution.ts';
import type { SimulationMode } from '../../../simulation/run/cluster.ts';
import { machineLayoutOf } from '../../../simulation/run/machineLayout.ts';
import { Simulation } from '../../../simulation/run/simulation.ts';
import { ExternalHost, externalProgram } from './externalHost.ts';

export interface ExternalOptions {
  /** Machines for outside code. The name of a node or client stands for its machine. */
  readonly hosts: readonly string[];
  /** The number of further machines, which get their names from {@link ExternalSimulation.host}. */
  readonly spareHosts?: number;
  readonly mode?: Partial<SimulationMode>;
}

/** About 100 years, which leaves times far below 2^53. */
const ENDLESS_US = 3e15;

/** A deployment loses the clients and faults of its built-in failover test. A scenario keeps its own. */
function scenarioWithHosts({ scenario, isDeployment }: PreparedRun, hosts: readonly string[]): Scenario {
  const { failoverTest: _, ...base } = isDeployment
    ? { ...scenario, about: '', clients: [], timeline: [] }
    : scenario;
  const { redis, sentinels } = base.deployment;
  const taken = new Set([...redis, ...sentinels, ...base.clients].map(({ name }) => name));
  // A client without a workload has a machine, but no process.
  const idle = [...new Set(hosts)]
    .filter((name) => !taken.has(name))
    .map((name) => ({ ...DEFAULT_CLIENT, name }));
  const deployment = withHostNamesFreeFor(hosts, base.deployment);
  return { ...base, deployment, clients: [...base.clients, ...idle], durationUs: ENDLESS_US };
}

export class ExternalSimulation {
  readonly simulation: Simulation;
  /** By machine. */
  readonly #hosts: readonly ExternalHost[];
  readonly #machineByName: Map<string, number>;
  readonly #spareNames: string[];

  constructor(prepared: PreparedRun, seed: number, { hosts, spareHosts = 0, mode }: ExternalOptions) {
    this.#spareNames = Array.from({ length: spareHosts }, (_, index) => `spare-host-${index + 1}`);
    const scenario = scenarioWithHosts(prepared, [...hosts, ...this.#spareNames]);
    const extraPrograms = (machines: number) =>
      Array.from({ length: machines }, (_, machine) => externalProgram(machine));
    this.simulation = new Simulation({ ...prepared, scenario, isDeployment: false }, seed, {
      literalTicks: false,
      ...mode,
      extraPrograms,
    });
    const { world } = this.simulation.cluster;
    const { machines, programs } = world.plan;
    this.#hosts = machines.map(
      (_, machine) => new ExternalHost(world, programs.length - machines.length + machine),
    );
    this.#machineByName = new Map(machineLayoutOf(scenario).machineOf);
    for (const name of this.#spareNames) this.#machineByName.delete(name);
    for (const name of this.#machineByName.keys()) this.#makeTargetable(name);
    this.#startProcesses();
    // An action can power a machine on again.
    world.bus.on('acted', () => this.#startProcesses());
    this.simulation.runTo(0);
  }

  /** The names besides those of nodes that a timeline entry can use for a machine. */
  get clientNames(): string[] {
    const { redis, sentinels } = this.simulation.cluster.scenario.deployment;
    const nodes = new Set([...redis, ...sentinels].map(({ name }) => name));
    return [...this.#machineByName.keys()].filter((name) => !nodes.has(name));
  }

  /** The machine with this name. A new name gets a spare machine; null if none is left. */
  host(name: string): ExternalHost | null {
    if (!this.#machineByName.has(name)) {
      const spare = this.#spareNames.shift();
      if (spare === undefined) return null;
      this.#machineByName.set(name, machineLayoutOf(this.simulation.cluster.scenario).machineOf.get(spare)!);
      this.#makeTargetable(name);
    }
    return this.#hosts[this.#machineByName.get(name)!]!;
  }

  /** The node that listens at a hostname or address and a port, as seen from `from`. Null if none does. */
  nodeAt(from: ExternalHost, hostName: string, port: number): string | null {
    const { world } = this.simulation.cluster;
    const route = destinationOf(world, { host: hostName, port }, from.machine);
    const listens = (program: Program) => program.machine === route.machine && listensOn(program, route.port);
    return port > 0 ? (world.plan.programs.find(listens)?.name ?? null) : null;
  }

  /** Timeline actions find a machine through the process of the same name. */
  #makeTargetable(name: string): void {
    const processByName = this.simulation.cluster.processByName as Map<string, number>;
    if (!processByName.has(name))
      processByName.set(name, this.#hosts[this.#machineByName.get(name)!]!.process);
  }

  #startProcesses(): void {
    const { world } = this.simulation.cluster;
    for (const { process, machine } of this.#hosts) if (!world.network.off[machine]) world.start(process);
  }
}
