/** A simulated cluster on loopback ports, paced by the machine's clock. */

import type { Server } from 'node:http';
import { type HostPort, LOOPBACK } from '../../../../models/network/address.ts';
import { type RedisState, redisView } from '../../../../models/redis/index.ts';
import { listensOn } from '../../../../models/tls.ts';
import type { DeploymentNode } from '../../../domain/deployment/deployment.ts';
import { DEFAULT_CLIENT } from '../../../domain/scenario/defaults.ts';
import { readInjectedEntry } from '../../../domain/scenario/injectedEntry.ts';
import type { PreparedRun } from '../../../domain/scenario/preparedRun.ts';
import { timelineValueOf } from '../../../library/timelineValue.ts';
import { addressFor, destinationOf, isFormerAddress } from '../../../simulation/run/addressResolution.ts';
import { currentMaster, processOf, runningRedis } from '../../../simulation/run/nodeRoles.ts';
import type { Simulation } from '../../../simulation/run/simulation.ts';
import { resolveGroups } from '../../../simulation/run/timeline.ts';
import { assertHeapHasRoom } from '../../../util/heapGuard.ts';
import { listenOnLoopback } from '../../../util/loopback.ts';
import { toMs } from '../../../util/time.ts';
import { ExternalSimulation } from '../external/externalSimulation.ts';
import { loadScriptEngine } from '../scripting/luaEngine.ts';
import type { AddressView } from './addressRewriter.ts';
import { createControlServer } from './controlServer.ts';
import { LoopbackPort } from './loopbackPort.ts';
import { RealTimeDriver } from './realTimeDriver.ts';
import { relay } from './relay.ts';

export interface ServeOptions {
  readonly seed: number;
  readonly speed: number;
  /** The first of consecutive ports, for the Sentinels, the servers and the control server. 0 picks free ports. */
  readonly port: number;
}

/** What `serve --json` prints. */
export interface ServedAddresses {
  readonly sentinels: readonly HostPort[];
  readonly masterName: string | null;
  readonly nodes: Readonly<Record<string, HostPort>>;
  readonly control: string;
}

/** The simulated machine that all real connections come from. */
const CLIENT_HOST = 'app';

const HEAP_CHECK_INTERVAL_BYTES = 256 * 1024;
/** Any name with the prefix of a module counts as its command, so the names have no natural limit. */
const MAX_NOT_SIMULATED = 200;
const LESS_DATA = 'Store less data or lower maxmemory';

/** A scenario's clients keep their machines, but send nothing: their keys and histories would grow without end. */
function withIdleClients(prepared: PreparedRun): PreparedRun {
  const clients = prepared.scenario.clients.map(({ name, at }) => ({ ...DEFAULT_CLIENT, name, at }));
  return { ...prepared, scenario: { ...prepared.scenario, clients, expect: [] } };
}

export class ServedCluster {
  readonly simulation: Simulation;
  readonly #external: ExternalSimulation;
  readonly #options: ServeOptions;
  /** Sentinels first. */
  readonly #ports: ReadonlyMap<DeploymentNode, LoopbackPort>;
  readonly #deadPort = new LoopbackPort();
  readonly #control: Server = createControlServer(this);
  /** The value of `performance.now()` at which the servers' clocks show time zero. */
  readonly #zeroMs: number;
  #driver: RealTimeDriver | null = null;
  #uncheckedBytes = 0;
  readonly #notSimulated = new Set<string>();
  /** Called once for each command or option that a client uses and the model lacks. */
  onNotSimulated: (name: string) => void = () => {};

  constructor(prepared: PreparedRun, options: ServeOptions) {
    const create = (clockOffsetUs: number) =>
      new ExternalSimulation(withIdleClients(prepared), options.seed, {
        hosts: [CLIENT_HOST],
        mode: { clockOffsetUs },
      });
    // Clients send their own time in EXPIREAT, so the servers' clocks must agree with it. Setting them after the
    // start would put the Sentinels into TILT mode, so a first start-up measures how long it takes.
    const { unixUs } = create(0).host(CLIENT_HOST)!;
    this.#zeroMs = performance.now();
    this.#external = create(Math.max(0, Date.now() * 1000 - unixUs));
    this.simulation = this.#external.simulation;
    this.simulation.cluster.world.onProgress = () => assertHeapHasRoom(LESS_DATA);
    this.simulation.bus.on('announce', ({ event, message }) => {
      if (event === 'not-simulated') this.#noteNotSimulated(message);
    });
    this.#options = options;
    const { sentinels, redis } = this.simulation.cluster.scenario.deployment;
    this.#ports = new Map([...sentinels, ...redis].map((node) => [node, new LoopbackPort()]));
  }

  /**
   * Opens the ports and starts the clock.
   * @param slowed Called once if the machine cannot keep the speed.
   * @throws EnvironmentError if a port is in use. Call `close` then, too.
   */
  async start(slowed: (reachedSpeed: number) => void = () => {}): Promise<ServedAddresses> {
    const { port: firstPort, speed } = this.#options;
    const portAt = (index: number) => (firstPort === 0 ? 0 : firstPort + index);
    this.simulation.cluster.world.scriptEngine = await loadScriptEngine();
    for (const [index, port] of [...this.#ports.values()].entries()) await port.open(portAt(index));
    const controlPort = await listenOnLoopback(this.#control, portAt(this.#ports.size));
    await this.#deadPort.open(0);
    const zeroMs = speed === 1 ? this.#zeroMs : performance.now();
    const driver = new RealTimeDriver(this.simulation, speed, zeroMs, {
      advanced: () => this.#refuseWhereDown(),
      slowed,
    });
    this.#driver = driver;
    const from = this.#external.host(CLIENT_HOST)!;
    for (const [node, port] of this.#ports) {
      const target = {
        driver,
        onBytes: (count: number) => this.#countInput(count),
        from,
        address: () => this.#addressOf(node, CLIENT_HOST),
        view: this.#viewFrom(node),
      };
      port.onConnection = (socket) => relay(socket, target);
    }
    const nodes = [...this.#ports].map(([node, { port }]) => ({ node, address: { host: LOOPBACK, port } }));
    return {
      sentinels: nodes.filter(({ node }) => node.kind !== 'redis').map(({ address }) => address),
      masterName: this.simulation.cluster.scenario.deployment.sentinels[0]?.config.masters[0]?.name ?? null,
      nodes: Object.fromEntries(nodes.map(({ node, address }) => [node.name, address])),
      control: `http://${LOOPBACK}:${controlPort}`,
    };
  }

  close(): void {
    this.#driver?.stop();
    for (const port of [...this.#ports.values(), this.#deadPort]) port.close();
    this.#control.closeAllConnections();
    this.#control.close();
  }

  /**
   * Applies a timeline entry or the text of `--fault`, whose `at` counts from now. Returns the nodes that it affects, if it has begun.
   * @throws InputError if the entry is invalid.
   */
  inject(value: unknown): { readonly atMs: number; readonly targets?: readonly string[] } {
    const { simulation } = this;
    const names = { deployment: simulation.cluster.scenario.deployment, clients: this.#external.clientNames };
    const entry = timelineValueOf(simulation, value, 'inject', names.clients);
    const { atUs: delayUs, verb } = readInjectedEntry(entry, names, 'inject');
    return this.#driver!.input(() => {
      const atUs = simulation.nowUs + delayUs;
      if (delayUs > 0) {
        simulation.add({ atUs, verb });
        return { atMs: toMs(atUs) };
      }
      const targets = resolveGroups(simulation, verb).flat();
      simulation.do(verb);
      return { atMs: toMs(atUs), targets };
    });
  }

  /** Drops what only a run result would need. Call it regularly. */
  releaseMemory(): void {
    const { recorder, cluster } = this.simulation;
    recorder.forgetOldEvents();
    for (const { state } of runningRedis(cluster)) state.evicted.clear();
  }

  status(): object {
    const { cluster, nowUs } = this.simulation;
    const nodes = [...this.#ports].map(([node, { port }]) => {
      const { status, state } = processOf(cluster, node.name);
      const role =
        node.kind !== 'redis' ? 'sentinel' : state === null ? null : redisView(state as RedisState).role;
      return [node.name, { host: LOOPBACK, port, status: status === 'stopped' ? 'paused' : status, role }];
    });
    return {
      timeMs: toMs(nowUs),
      master: currentMaster(cluster),
      nodes: Object.fromEntries(nodes),
      notSimulated: [...this.#notSimulated],
    };
  }

  #noteNotSimulated(name: string): void {
    // redis-cli asks for COMMAND DOCS by itself, and has its own help to fall back on.
    if (
      name === 'COMMAND DOCS' ||
      this.#notSimulated.has(name) ||
      this.#notSimulated.size >= MAX_NOT_SIMULATED
    )
      return;
    this.#notSimulated.add(name);
    this.onNotSimulated(name);
  }

  /** A few large commands can fill the heap between two of the engine's own checks. */
  #countInput(bytes: number): void {
    this.#uncheckedBytes += bytes;
    if (this.#uncheckedBytes < HEAP_CHECK_INTERVAL_BYTES) return;
    this.#uncheckedBytes = 0;
    assertHeapHasRoom(LESS_DATA);
  }

  /** A running machine refuses connections to a process that is down. One without power does not answer. */
  #refuseWhereDown(): void {
    const { cluster } = this.simulation;
    for (const [{ name }, port] of this.#ports) {
      const { status, machine } = processOf(cluster, name);
      port.setAccepting(
        (status !== 'down' && status !== 'booting') || cluster.world.network.off[machine] === true,
      );
    }
  }

  #addressOf(node: DeploymentNode, from: string): HostPort {
    return { host: addressFor(from, node.name, this.simulation.cluster), port: node.config.port };
  }

  #viewFrom(viewer: DeploymentNode): AddressView {
    const { cluster } = this.simulation;
    const ports = [...this.#ports];
    const machineOf = ({ name }: DeploymentNode) => processOf(cluster, name).machine;
    return {
      isSentinel: viewer.kind !== 'redis',
      ownPort: this.#ports.get(viewer)!.port,
      deadPort: this.#deadPort.port,
      servedPort(host, port) {
        // The port follows its pod, but a client that is given the pod's old address must not reach it.
        if (isFormerAddress(cluster, { host, port })) return undefined;
        const route = destinationOf(cluster.world, { host, port }, machineOf(viewer));
        return ports.find(
          ([node]) => listensOn(node.config, route.port) && machineOf(node) === route.machine,
        )?.[1].port;
      },
      portOfRunId(runId) {
        const server = runningRedis(cluster).find(({ state }) => state.runId === runId);
        return ports.find(([{ name }]) => name === server?.name)?.[1].port;
      },
      simulatedAddress: (servedPort) => {
        const [node] = ports.find(([, { port }]) => port === servedPort) ?? [];
        return node && this.#addressOf(node, viewer.name);
      },
    };
  }
}
