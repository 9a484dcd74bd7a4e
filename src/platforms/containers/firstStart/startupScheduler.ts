/**
 * Schedules the startup of a project's containers in virtual time. Scripts run one at a time; a script that
 * sleeps or connects yields until the others have caught up, and then sees the servers that have started by
 * then.
 */

import { HOST_NETWORK } from '../../../../models/network/membership.ts';
import { listensOn } from '../../../../models/tls.ts';
import {
  type AwaitedServer,
  type Container,
  failedStart,
  type ServiceDependency,
  type StartedServer,
  type StartFailure,
  type StartResult,
} from '../container.ts';
import { hasCompleted, PodStartup } from './podStartup.ts';
import { type RunningServer, runningServerOf } from './runningServer.ts';
import type { StartupNetwork, StartupWorld } from './startupWorld.ts';

/** Delay in seconds before a dependent or restarted container starts. */
const DEPENDENT_START_DELAY_S = 0.5;
/** The time in which replicas sync and Sentinels find them, in seconds. */
const SETTLING_S = 12;

/** A container and its startup progress. */
export interface StartingContainer {
  readonly container: Container;
  phase: 'created' | 'running' | 'settled';
  failure: StartFailure | null;
  servers: RunningServer[];
  /** The outcome of the script's last query, used to explain a script that does not get further. */
  lastQuery: AwaitedServer | null;
  /** The number of queries per `host:port` since the last container or server state change. */
  readonly queryCounts: Map<string, number>;
  /** Whether the script has used redis-cli. */
  hasUsedCli: boolean;
}

/**
 * Limit on repeated queries to one address; high enough that scripts with their own retry limit give up
 * first.
 */
const MAX_QUERIES = 150;
/** A lower limit applies once all containers have started, because the replies no longer change. */
const MAX_QUERIES_AFTER_STARTUP = 10;

interface ScheduledTask {
  readonly atS: number;
  /** Queries run after all other tasks of the same instant. */
  readonly isQuery: boolean;
  readonly resume: () => void;
}

function isBefore(a: ScheduledTask, b: ScheduledTask): boolean {
  return a.atS === b.atS ? !a.isQuery && b.isQuery : a.atS < b.atS;
}

const LOOPBACK = /^(?:|localhost|127\.0\.0\.\d+|0\.0\.0\.0|::1)$/;

/** Passed in, so that the bundle of the shell needs no copy of the models. */
export type CreateWorld = (network: StartupNetwork) => StartupWorld;

export class StartupScheduler implements StartupNetwork {
  readonly containers: readonly Container[];
  readonly states: readonly StartingContainer[];
  readonly pods: PodStartup<StartingContainer>;
  #tasks: ScheduledTask[] = [];
  /** Callbacks of exited containers that restart once another server has started. */
  #restartWaiters: ((hasChanged: boolean) => void)[] = [];
  #waiters: { readonly isOver: () => boolean; readonly resume: () => void }[] = [];
  readonly #createWorld: CreateWorld;
  #world: StartupWorld | null = null;
  #nowS = 0;
  /** Whether every container has started or never will. */
  isFinished = false;
  #yieldControl = () => {};

  constructor(containers: readonly Container[], createWorld: CreateWorld) {
    this.containers = containers;
    this.#createWorld = createWorld;
    this.states = containers.map((container) => ({
      container,
      phase: 'created',
      failure: null,
      servers: [],
      lastQuery: null,
      queryCounts: new Map(),
      hasUsedCli: false,
    }));
    this.pods = new PodStartup(this.states);
  }

  /**
   * Starts each container once its dependencies are met. `start` resolves when the container runs a server or
   * has exited.
   */
  async startAll(start: (state: StartingContainer) => Promise<StartResult>): Promise<void> {
    const pending = new Set(this.states);
    const schedule = (state: StartingContainer, afterS: number) => {
      pending.delete(state);
      const resume = () => this.#start(state, start);
      this.#tasks.push({ atS: this.#nowS + afterS, isQuery: false, resume });
    };
    for (;;) {
      for (const state of pending) {
        const { needs } = state.container.placement;
        if (needs.every((need) => this.#isMet(need)))
          schedule(state, needs.length === 0 ? 0 : DEPENDENT_START_DELAY_S);
      }
      this.pods.update();
      const next = this.#next();
      const [waiting] = pending;
      if (next !== null) await this.#runUntilYield(next);
      // This container's dependencies will never be met. Start it anyway, to learn its configuration.
      else if (waiting !== undefined) schedule(waiting, 0);
      else break;
    }
    this.isFinished = true;
  }

  /** Starts one container again, beside servers that have just settled. What it sends them is forgotten. */
  async runAgain(start: () => Promise<StartResult>): Promise<StartResult> {
    let result = failedStart({ why: 'endless' });
    for (const server of this.running) server.sinceS = this.#nowS - SETTLING_S;
    this.#world = null;
    this.spawn(async () => {
      result = await start();
    });
    for (let next = this.#next(); next !== null; next = this.#next()) await this.#runUntilYield(next);
    return result;
  }

  /** Runs `task` as one more script, once the current one yields. */
  spawn(task: () => Promise<void>): void {
    this.#tasks.push({ atS: this.#nowS, isQuery: false, resume: () => task().then(() => this.yield()) });
  }

  /** Lets the next script run. The caller must not go on until it is resumed. */
  yield(): void {
    this.#yieldControl();
  }

  /** Suspends the current script until other scripts have made a condition true. */
  until(isOver: () => boolean): Promise<void> {
    if (isOver()) return Promise.resolve();
    return new Promise((resume) => {
      this.#waiters.push({ isOver, resume });
      this.#yieldControl();
    });
  }

  /** The running servers at this instant. They are simulated only once a script sends a command. */
  world(): StartupWorld {
    this.#world ??= this.#createWorld(this);
    this.#world.catchUp();
    return this.#world;
  }

  async #start(
    state: StartingContainer,
    start: (state: StartingContainer) => Promise<StartResult>,
  ): Promise<void> {
    state.phase = 'running';
    this.pods.update();
    const { servers, failure } = await start(state);
    state.phase = 'settled';
    state.failure = failure;
    if (servers.length === 0) state.servers = [];
    if (failure?.why !== 'endless') this.#resetQueryCounts();
    this.#yieldControl();
  }

  /**
   * Takes the next task and advances the clock. With no task left, no further server can start, so one
   * pending `waitForNewServer` is resolved to false.
   */
  #next(): (() => void) | null {
    const ready = this.#waiters.find(({ isOver }) => isOver());
    this.#waiters = this.#waiters.filter((waiter) => waiter !== ready);
    if (ready !== undefined) return ready.resume;
    if (this.#tasks.length === 0) {
      const waiter = this.#restartWaiters.shift();
      return waiter === undefined ? null : () => waiter(false);
    }
    const next = this.#tasks.reduce((first, task) => (isBefore(task, first) ? task : first));
    this.#tasks = this.#tasks.filter((task) => task !== next);
    this.#nowS = next.atS;
    return next.resume;
  }

  /** Runs one script until it sleeps, queries, starts a server or exits. */
  #runUntilYield(resume: () => void): Promise<void> {
    return new Promise((resolve) => {
      this.#yieldControl = resolve;
      resume();
    });
  }

  #isMet({ service, until }: ServiceDependency): boolean {
    return this.states
      .filter(({ container }) => container.placement.service === service)
      .every(({ container, phase, failure, servers }) => {
        if (until === 'started') return phase !== 'created';
        if (failure?.why === 'other-program') return true;
        return until === 'healthy' ? servers.length > 0 : hasCompleted({ container, failure });
      });
  }

  /** Suspends the current script for `seconds` of virtual time. */
  sleep(seconds: number, isQuery = false): Promise<void> {
    return new Promise((resume) => {
      this.#tasks.push({ atS: this.#nowS + seconds, isQuery, resume });
      this.#yieldControl();
    });
  }

  /** Waits until another server has started. Resolves to false if none will. */
  waitForNewServer(): Promise<boolean> {
    if (this.isFinished) return Promise.resolve(false);
    return new Promise((resolve) => {
      this.#restartWaiters.push(resolve);
      this.#yieldControl();
    });
  }

  /** Resets a container's state before its script runs or reruns. */
  resetForRun(state: StartingContainer): void {
    state.lastQuery = null;
    state.queryCounts.clear();
    if (!this.isFinished) state.servers = [];
  }

  addServer(state: StartingContainer, server: StartedServer): void {
    if (this.isFinished) return;
    const running = runningServerOf(server, state.container, this.#nowS);
    if (running === null) return;
    state.servers.push(running);
    this.#resetQueryCounts();
    for (const wake of this.#restartWaiters) {
      this.#tasks.push({
        atS: this.#nowS + DEPENDENT_START_DELAY_S,
        isQuery: false,
        resume: () => wake(true),
      });
    }
    this.#restartWaiters = [];
  }

  #resetQueryCounts(): void {
    for (const { queryCounts } of this.states) queryCounts.clear();
  }

  /** Counts a query and returns true once the same address has been queried too often to expect progress. */
  shouldGiveUp({ queryCounts }: StartingContainer, host: string, port: number): boolean {
    const hostPort = `${host}:${port}`;
    const times = (queryCounts.get(hostPort) ?? 0) + 1;
    queryCounts.set(hostPort, times);
    return times > (this.isFinished ? MAX_QUERIES_AFTER_STARTUP : MAX_QUERIES);
  }

  /** Virtual seconds since the first container started. */
  get nowS(): number {
    return this.#nowS;
  }

  get running(): readonly RunningServer[] {
    return this.states.flatMap(({ servers }) => servers);
  }

  #targetInCluster(
    from: Container,
    host: string,
    port: number,
  ): [readonly StartingContainer[], number] | null {
    const address = LOOPBACK.test(host) ? from.address : (from.hosts.get(host)?.[0] ?? host);
    return this.pods.targetOf(from, address, port);
  }

  /** Resolves a host and port to the target containers and the port inside them. */
  #resolveTarget(from: Container, name: string, port: number): [readonly StartingContainer[], number] {
    if (from.pod !== undefined) return this.#targetInCluster(from, name, port) ?? [[], port];
    const { placement, hosts, hostname } = from;
    const host = placement.extraHosts.get(name) ?? name;
    const isOwn = LOOPBACK.test(host) || host === hostname;
    const targetAddresses = hosts.get(host) ?? [host];
    const targets = this.states.filter(({ container: { placement: other } }) =>
      isOwn
        ? other.machine === placement.machine
        : other.addresses.some((address) => targetAddresses.includes(address)),
    );
    const listens = (state: StartingContainer) => state.servers.some(({ config }) => listensOn(config, port));
    const isDockerHost = isOwn
      ? placement.machine === HOST_NETWORK
      : targets.length === 0 && !hosts.has(host);
    if (!isDockerHost || targets.some(listens)) return [targets, port];
    const publisher = this.states.find(({ container }) => container.placement.published.has(port));
    if (publisher !== undefined) return [[publisher], publisher.container.placement.published.get(port)!];
    const onHostNetwork = this.states.filter(
      (state) => state.container.placement.machine === HOST_NETWORK && listens(state),
    );
    return [onHostNetwork.length > 0 ? onHostNetwork : targets, port];
  }

  /**
   * Returns the server that a container reaches at a host and port, or the reason why none answers. Null if
   * the target is not modelled.
   */
  connect(from: Container, host: string, port: number): RunningServer | AwaitedServer | null {
    return this.serverAt(from, host, port) ?? this.#explainUnreachable(from, host, port);
  }

  arrivalPort(from: Container, host: string, port: number): number {
    return this.#resolveTarget(from, host, port)[1];
  }

  serverAt(from: Container, host: string, port: number): RunningServer | null {
    const [states, containerPort] = this.#resolveTarget(from, host, port);
    const servers = states.flatMap((state) => state.servers);
    return servers.find(({ config }) => listensOn(config, containerPort)) ?? null;
  }

  #explainUnreachable(from: Container, host: string, port: number): AwaitedServer | null {
    const [[other]] = this.#resolveTarget(from, host, port);
    if (other === undefined && from.pod !== undefined) {
      const why = this.#targetInCluster(from, host, port) === null ? 'unknown' : 'no-endpoint';
      return { host, port, container: null, why, detail: '' };
    }
    if (other === undefined) {
      const isKnown = from.hosts.has(host) || from.placement.extraHosts.has(host);
      const isExternal = isKnown || /^(?!tasks\.).*\./.test(host);
      return isExternal ? null : { host, port, container: null, why: 'unknown', detail: '' };
    }
    const { phase, failure, servers, lastQuery } = other;
    const { name, needs } = other.container.placement;
    if (failure?.why === 'other-program') return null;
    const awaited = { host, port, container: name };
    if (phase === 'created') {
      const need = needs.find((each) => !this.#isMet(each));
      return { ...awaited, why: 'not-started', detail: need?.service ?? '' };
    }
    if (servers.length > 0) {
      return { ...awaited, why: 'no-server', detail: servers.map(({ config }) => config.port).join(', ') };
    }
    const isStarting = phase === 'running' || failure?.why === 'endless';
    return isStarting && lastQuery !== null && other.container !== from
      ? { ...awaited, why: 'waits', detail: lastQuery.container ?? lastQuery.host }
      : { ...awaited, why: 'ended', detail: '' };
  }
}
