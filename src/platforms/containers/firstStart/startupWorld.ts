/** The servers that have started so far, on the same models as in a run. They answer the queries of start scripts. */

import { type OperatorState, operatorBehaviour, runCli } from '../../../../models/client/operator.ts';
import type { CliCall } from '../../../../models/client/redisCli.ts';
import { DEFAULT_MACHINE } from '../../../../models/machine.ts';
import { isLoopback, isNumeric, LOOPBACK } from '../../../../models/network/address.ts';
import {
  type RedisSpec,
  type RedisState,
  redisBehaviour,
  redisView,
} from '../../../../models/redis/index.ts';
import {
  type SentinelSpec,
  type SentinelState,
  sentinelBehaviour,
} from '../../../../models/sentinel/index.ts';
import { savedConfig } from '../../../../models/sentinel/persistence.ts';
import { tlsOf } from '../../../../models/tls.ts';
import type { AnyConfig } from '../../../domain/deployment/config/configChanges.ts';
import { resolvesHostnamesOnce, traitsOf } from '../../../domain/deployment/versions/versions.ts';
import { commandAsBytes } from '../../../domain/resp/byteStrings.ts';
import { DEFAULT_CONDITIONS } from '../../../domain/scenario/defaults.ts';
import { NO_ROUTE } from '../../../engine/routes.ts';
import { World } from '../../../engine/world.ts';
import { NO_PORT, type Program, type WorldPlan } from '../../../engine/worldPlan.ts';
import { createWorldState } from '../../../engine/worldState.ts';
import type { Container } from '../container.ts';
import type { ScriptQuery } from '../shell/scriptHost.ts';
import type { RunningServer } from './runningServer.ts';

const NO_TIME = { min: 0, max: 0 };
/** Idle time beyond this is skipped, because nothing changes any more. */
const MAX_CATCH_UP_US = 60_000_000;
/** How long a blocking command is given. */
const PATIENCE_US = 10_000_000;
/** Stands for every host outside the deployment (TEST-NET-1). */
const OUTSIDE_ADDRESS = '192.0.2.1';

/** What the world needs to know of the first start. */
export interface StartupNetwork {
  readonly containers: readonly Container[];
  readonly running: readonly RunningServer[];
  readonly nowS: number;
  arrivalPort(from: Container, host: string, port: number): number;
  serverAt(from: Container, host: string, port: number): RunningServer | null;
}

export interface ServerView {
  readonly config: AnyConfig;
  readonly keys: number;
  /** The configuration that it wrote to its file last. */
  readonly saved: object | null;
}

function programOf(server: RunningServer, machine: number): Program {
  const { container, config, configFile } = server;
  const version = container.placement.version ?? undefined;
  const common = { configFile, traits: traitsOf(version), machine: DEFAULT_MACHINE };
  const spec: RedisSpec | SentinelSpec =
    server.kind === 'redis'
      ? { ...common, config: server.config, dataset: { keys: 0, valueBytes: 0 }, literalCron: false }
      : {
          ...common,
          config: {
            ...server.config,
            resolveHostnames: server.config.resolveHostnames || resolvesHostnamesOnce(version),
          },
          literalTicks: false,
        };
  const behaviour = server.kind === 'redis' ? redisBehaviour : sentinelBehaviour;
  const name = `${container.placement.name}:${config.port}`;
  return {
    name,
    machine,
    port: config.port,
    tls: tlsOf(config),
    behaviour,
    spec,
    bootUs: NO_TIME,
    killTeardownUs: NO_TIME,
  };
}

export class StartupWorld {
  readonly #network: StartupNetwork;
  /** One container of each machine. The machine's number is also that of its redis-cli process. */
  readonly #machines: readonly Container[];
  readonly #processes = new Map<RunningServer, number>();
  #world: World;
  #syncedS: number;

  constructor(network: StartupNetwork) {
    this.#network = network;
    this.#machines = [...new Map(network.containers.map((each) => [each.placement.machine, each])).values()];
    this.#syncedS = Math.min(...network.running.map(({ sinceS }) => sinceS));
    this.#world = this.#worldOf({
      seed: 1,
      machines: this.#machines.map(({ placement, address }) => ({ name: placement.machine, address })),
      aliases: new Map(),
      containers: false,
      network: DEFAULT_CONDITIONS,
      programs: this.#machines.map(({ placement }, machine) => ({
        name: `redis-cli@${placement.machine}`,
        machine,
        port: NO_PORT,
        behaviour: operatorBehaviour,
        spec: { port: NO_PORT, user: null, password: null },
        bootUs: NO_TIME,
        killTeardownUs: NO_TIME,
      })),
    });
    for (const machine of this.#machines.keys()) this.#world.start(machine);
  }

  #machineOf({ placement }: Container): number {
    return this.#machines.findIndex((each) => each.placement.machine === placement.machine);
  }

  /** Names and routes are those of the first start, which change as pods become ready. */
  #worldOf(plan: WorldPlan, state = createWorldState(plan)): World {
    const world = new World(plan, state);
    world.lookUp = (from, name) => {
      const { hosts, placement } = this.#machines[from]!;
      const address = placement.extraHosts.get(name) ?? hosts.get(name)?.[0] ?? name;
      const fallback = isLoopback(name) ? LOOPBACK : OUTSIDE_ADDRESS;
      return { addresses: [isNumeric(address) ? address : fallback], durationUs: 0 };
    };
    world.wayTo = (address, port, from) => {
      const server = this.#network.serverAt(this.#machines[from]!, address, port);
      const machine = server === null ? NO_ROUTE : this.#machineOf(server.container);
      const isLocal = machine === from && isLoopback(address);
      return {
        machine,
        port: this.#network.arrivalPort(this.#machines[from]!, address, port),
        isLoopback: isLocal,
        gateway: null,
      };
    };
    return world;
  }

  #runTo(atS: number): void {
    const passedUs = Math.round(Math.max(0, atS - this.#syncedS) * 1e6);
    this.#syncedS = Math.max(atS, this.#syncedS);
    this.#world.runUntil(this.#world.nowUs + Math.min(passedUs, MAX_CATCH_UP_US));
  }

  /** A world's programs are fixed, so a new one takes over the state. */
  #start(server: RunningServer): void {
    const { plan, state } = this.#world;
    const program = programOf(server, this.#machineOf(server.container));
    state.processes.push(...createWorldState({ ...plan, programs: [program] }).processes);
    this.#world = this.#worldOf({ ...plan, programs: [...plan.programs, program] }, state);
    this.#processes.set(server, plan.programs.length);
    this.#world.start(plan.programs.length);
  }

  /** Starts and ends the servers as the scripts have done since the last call. */
  catchUp(): void {
    const { running, nowS } = this.#network;
    for (const [server, process] of this.#processes) if (!running.includes(server)) this.#world.kill(process);
    const added = running.filter((server) => !this.#processes.has(server));
    for (const server of added.sort((a, b) => a.sinceS - b.sinceS)) {
      this.#runTo(server.sinceS);
      this.#start(server);
    }
    this.#runTo(nowS);
  }

  /** Null if the server has exited. */
  viewOf(server: RunningServer): ServerView | null {
    const { state } = this.#world.state.processes[this.#processes.get(server)!]!;
    if (state === null) return null;
    if (server.kind === 'redis') {
      const { config, disk } = state as RedisState;
      return { config: { ...config }, keys: redisView(state as RedisState).keys, saved: disk.config };
    }
    // What a Sentinel has discovered is no setting: it discovers it again in a run.
    const config = savedConfig(state as SentinelState);
    const masters = config.masters.map((master) => ({ ...master, knownReplicas: [], knownSentinels: [] }));
    return { config: { ...config, masters }, keys: 0, saved: (state as SentinelState).disk.saved };
  }

  /** Runs a query to its end. */
  send(from: Container, { host, port, commands, timeoutUs, transport }: ScriptQuery): CliCall {
    const world = this.#world;
    const request = {
      host: host === from.hostname ? from.address : host || LOOPBACK,
      port,
      transport,
      user: null,
      password: null,
      database: 0,
      commands: commands.map(commandAsBytes),
      repeat: 1,
      intervalUs: 0,
      patienceUs: Math.min(timeoutUs ?? PATIENCE_US, MAX_CATCH_UP_US),
    };
    let call!: CliCall;
    world.interact<OperatorState>(this.#machineOf(from), (state, process) => {
      call = runCli(state, process, request);
    });
    while (call.ended === null && world.step());
    return call;
  }
}
