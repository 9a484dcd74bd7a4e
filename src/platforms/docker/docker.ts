/** Docker as a controller on the container runtime: restart policies, health checks and memory limits. */

import { containerMemory, type RedisState } from '../../../models/redis/index.ts';
import type { Deployment, RestartPolicy } from '../../domain/deployment/deployment.ts';
import type { ActionOf } from '../../domain/scenario/actionSyntax.ts';
import { type Controller, KILLED_STATUS } from '../../engine/controller.ts';
import type { World } from '../../engine/world.ts';
import { allowsRestart, nextRestartDelayUs, STARTED_AFTER_US } from '../../simulation/run/restartPolicy.ts';
import {
  agentNameOf,
  type ContainerNotice,
  DOCKER,
  runtimeOf,
  type StartNotice,
} from '../runtime/containerRuntime.ts';
import { type DockerContainer, type DockerTimer, dockerStateOf, setDockerTimer } from './dockerState.ts';
import { endCheck, runCheck, scheduleCheck, stopChecks, timeOutCheck } from './healthChecks.ts';

const MEMORY_INTERVAL_US = 250_000;

/** Starts or kills nodes for Docker, so that the timeline of a session has these actions too. */
export type ApplyAction = (world: World, action: ActionOf<'start' | 'kill'>) => void;

export class Docker implements Controller {
  readonly #world: World;
  readonly #deployment: Deployment;
  readonly #containers: readonly DockerContainer[];
  readonly #apply: ApplyAction | null;

  /**
   * Without `apply`, a scenario is running. Its timeline decides when a node returns, so only failed starts and
   * OOM kills lead to a restart.
   */
  constructor(
    world: World,
    deployment: Deployment,
    containers: readonly DockerContainer[],
    apply: ApplyAction | null,
  ) {
    this.#world = world;
    this.#deployment = deployment;
    this.#containers = containers;
    this.#apply = apply;
  }

  #processOf(name: string) {
    return this.#world.state.processes.find((each) => each.name === name)!;
  }

  /** Takes over a container that has run since `startedUs`. Its first check, at `checkAtUs`, decides its health. */
  adopt(container: DockerContainer, startedUs: number, checkAtUs: number): void {
    const state = dockerStateOf(this.#world, container);
    state.startedUs = startedUs;
    Object.assign(state.health, { status: 'starting', failingStreak: (container.check?.retries ?? 1) - 1 });
    scheduleCheck(this.#world, container, checkAtUs);
  }

  watchMemory({ runtimeName, memoryBytes }: DockerContainer): void {
    if (memoryBytes === Number.POSITIVE_INFINITY) return;
    const timer = { kind: 'measure-memory', container: runtimeName } as const;
    setDockerTimer(this.#world, this.#world.nowUs + MEMORY_INTERVAL_US, timer);
  }

  setPaused(container: DockerContainer, isPaused: boolean): void {
    dockerStateOf(this.#world, container).isPaused = isPaused;
    (isPaused ? stopChecks : scheduleCheck)(this.#world, container);
  }

  onStart(container: DockerContainer): void {
    const state = dockerStateOf(this.#world, container);
    Object.assign(state, { isRunning: true, startedUs: this.#world.nowUs, restartAtUs: null });
    Object.assign(state.health, { status: 'starting', failingStreak: 0 });
    scheduleCheck(this.#world, container);
  }

  onExit(container: DockerContainer, exitCode: number): void {
    const { nowUs } = this.#world;
    const state = dockerStateOf(this.#world, container);
    Object.assign(state, { isRunning: false, isPaused: false, endedUs: nowUs, exitCode });
    [state.isOutOfMemory, state.isOverLimit] = [state.isOverLimit, false];
    stopChecks(this.#world, container);
    const uptimeUs = nowUs - state.startedUs;
    if (!this.#isRestarted(container, uptimeUs >= STARTED_AFTER_US)) {
      state.quickRestarts = 0;
      return;
    }
    state.restartAtUs = nowUs + nextRestartDelayUs(state, uptimeUs);
    setDockerTimer(this.#world, state.restartAtUs, { kind: 'restart', container: container.runtimeName });
  }

  onProcessEnd(process: number, status: number | null, isOwnExit?: boolean): void {
    if (!isOwnExit || status !== KILLED_STATUS) return;
    const { name } = this.#world.state.processes[process]!;
    const container = this.#containers.find(({ nodes }) => nodes.includes(name));
    if (container !== undefined) dockerStateOf(this.#world, container).isOverLimit = true;
  }

  /** A scenario stores the exact policy only for OOM kills. */
  #policyOf({ nodes, restart }: DockerContainer, isOutOfMemory: boolean): RestartPolicy {
    if (!isOutOfMemory || this.#apply !== null) return restart;
    return this.#deployment.redis.find(({ name }) => nodes.includes(name))?.restart ?? restart;
  }

  #isRestarted(container: DockerContainer, hasStarted: boolean): boolean {
    const { isStoppedByHand, isOutOfMemory, exitCode, restarts } = dockerStateOf(this.#world, container);
    if (isStoppedByHand) return false;
    if (this.#apply === null) {
      const { hasServed, isStopping } = runtimeOf(this.#world).startsOf(container.runtimeName);
      if (isStopping || (hasServed && hasStarted && !isOutOfMemory)) return false;
    }
    return allowsRestart(this.#policyOf(container, isOutOfMemory), exitCode, restarts);
  }

  #restart(container: DockerContainer): void {
    const world = this.#world;
    const { runtimeName, nodes } = container;
    const state = dockerStateOf(world, container);
    if (state.restartAtUs !== world.nowUs) return;
    if (world.network.off[this.#processOf(agentNameOf(runtimeName)).machine]) state.restartAtUs = null;
    else if (this.#apply !== null) this.#apply(world, { do: 'start', target: nodes });
    else if (!runtimeOf(world).startsOf(runtimeName).isStopping) runtimeOf(world).start(runtimeName);
  }

  #measureMemory(container: DockerContainer): void {
    const servers = this.#deployment.redis
      .filter(({ name }) => container.nodes.includes(name))
      .map(({ name }) => this.#processOf(name))
      .filter(({ status, state }) => status !== 'down' && state !== null);
    const bytes = servers.reduce((sum, { state }) => sum + containerMemory(state as RedisState), 0);
    if (bytes > container.memoryBytes) {
      dockerStateOf(this.#world, container).isOverLimit = true;
      this.#apply!(this.#world, { do: 'kill', target: container.nodes });
    }
    this.watchMemory(container);
  }

  onTimer(data: unknown): void {
    const world = this.#world;
    const timer = data as DockerTimer | ContainerNotice | StartNotice;
    const container = this.#containers.find(({ runtimeName }) => runtimeName === timer.container);
    if (container === undefined) return;
    const { health } = dockerStateOf(world, container);
    if (timer.kind === 'container-started') this.onStart(container);
    else if (timer.kind === 'container-exited') this.onExit(container, timer.status);
    else if (timer.kind === 'exec-ended') {
      if (timer.id === health.execId) endCheck(world, container, timer.status, timer.output);
    } else if ('round' in timer) {
      if (timer.round === health.round) (timer.kind === 'check' ? runCheck : timeOutCheck)(world, container);
    } else if (timer.kind === 'restart') this.#restart(container);
    else this.#measureMemory(container);
  }
}

/** Adds Docker to the world of a scenario whose Compose containers have start scripts. */
export function addDocker(world: World, deployment: Deployment): void {
  const containers = deployment.containerSetup!.containers.map(
    ({ name, nodes, isRestarted }): DockerContainer => ({
      runtimeName: name,
      nodes,
      restart: { name: isRestarted ? 'on-failure' : 'no', retriesMax: 0 },
      check: null,
      memoryBytes: Number.POSITIVE_INFINITY,
    }),
  );
  world.addController(DOCKER, (each) => new Docker(each, deployment, containers, null));
}
