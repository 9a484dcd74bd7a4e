/**
 * The simulated Docker daemon: starts, stops and pauses containers on top of a simulation, and advances its
 * time.
 */

import { machineMemory, type RedisState } from '../../../../models/redis/index.ts';
import type { Deployment } from '../../../domain/deployment/deployment.ts';
import type { Action } from '../../../domain/scenario/actionSyntax.ts';
import type { ComposeProject } from '../../../input/compose/composeProject.ts';
import { runtimeOf } from '../../../simulation/containers/containerRuntime.ts';
import { processOf } from '../../../simulation/run/nodeRoles.ts';
import { isScriptedNode } from '../../../simulation/run/scriptedNodes.ts';
import type { Simulation } from '../../../simulation/run/simulation.ts';
import { SECOND_US } from '../../../util/time.ts';
import type { ContainerSet } from './createContainers.ts';
import { initialRestartState, scheduleRestart } from './restartPolicy.ts';
import type { RunningContainer } from './runningContainer.ts';

/**
 * Interval for polling container states. Real Docker sees an exit at once, but the polling delay is tolerable
 * because Docker also needs a moment to restart a container.
 */
const POLL_INTERVAL_US = 250_000;
/** Time step when waiting for a condition. */
const WAIT_STEP_US = 50_000;
/** Duration of a Docker command. */
const COMMAND_DURATION_US = 100_000;

/** Exit code of a process killed by SIGKILL: 128 + 9. */
const SIGKILL_EXIT_CODE = 137;

export class DockerRuntime {
  readonly simulation: Simulation;
  readonly project: ComposeProject | null;
  readonly containers: readonly RunningContainer[];
  /** Callbacks: before a node starts, after each poll, and after each advance of time. */
  onStart: (node: string) => void = () => {};
  onPoll: () => void = () => {};
  onAdvanced: () => void = () => {};

  constructor(simulation: Simulation, { project, containers }: ContainerSet) {
    this.simulation = simulation;
    this.project = project;
    this.containers = containers;
  }

  get deployment(): Deployment {
    return this.simulation.cluster.scenario.deployment;
  }

  /** Milliseconds since time zero. */
  get nowMs(): number {
    return this.simulation.nowUs / 1000;
  }

  /** Maps a volume's name in the Compose file to its name in Docker. */
  volumeName(volume: string): string {
    return this.project?.volumeNames.get(volume) ?? volume;
  }

  networkNames(): readonly string[] {
    return [...(this.project?.networkNames.values() ?? [])];
  }

  isUp(node: string): boolean {
    return processOf(this.simulation.cluster, node).status !== 'down';
  }

  /** True also while the node's container runs its start script. */
  #isActive(node: string): boolean {
    return (
      this.isUp(node) ||
      (isScriptedNode(this.deployment, node) && runtimeOf(this.simulation.cluster.world).isRunning(node))
    );
  }

  isRunning(container: RunningContainer): boolean {
    if (container.isRemoved) return false;
    return container.nodes.length === 0
      ? container.status === 'running'
      : container.nodes.some((node) => this.#isActive(node));
  }

  /** Whether a process in the container is paused and so does not respond. */
  hasPausedNode({ nodes }: RunningContainer): boolean {
    return nodes.some((node) => processOf(this.simulation.cluster, node).status === 'stopped');
  }

  containerOf(node: string): RunningContainer | undefined {
    return this.containers.find(({ nodes }) => nodes.includes(node));
  }

  stateOf(node: string): RedisState | null {
    const process = processOf(this.simulation.cluster, node);
    return process.status === 'down' ? null : (process.state as RedisState);
  }

  /** Advances simulated time, restarting containers that exit as their restart policies require. */
  advance(us: number): void {
    const untilUs = this.simulation.nowUs + us;
    while (this.simulation.nowUs < untilUs) {
      this.simulation.runTo(Math.min(untilUs, this.simulation.nowUs + POLL_INTERVAL_US));
      this.#poll();
    }
    this.onAdvanced();
  }

  #poll(): void {
    for (const container of this.containers) {
      const isOverLimit = this.#memoryOf(container) > container.memoryBytes;
      if (isOverLimit) this.do({ do: 'kill', target: container.nodes });
      const isRunning = this.isRunning(container);
      const { restarts } = container;
      if (isRunning) restarts.atMs = null;
      if (isRunning !== container.wasRunning) {
        container.wasRunning = isRunning;
        if (isRunning) container.startedMs = this.nowMs;
        else this.#handleExit(container, isOverLimit);
      } else if (restarts.atMs !== null && this.nowMs >= restarts.atMs) {
        restarts.atMs = null;
        this.#launch(container);
      }
    }
    this.onPoll();
  }

  /**
   * Returns the memory used by the container's Redis servers, in bytes. Returns 0 without measuring if there
   * is no limit.
   */
  #memoryOf({ nodes, memoryBytes }: RunningContainer): number {
    if (memoryBytes === Number.POSITIVE_INFINITY) return 0;
    const states = this.deployment.redis
      .filter(({ name }) => nodes.includes(name))
      .map(({ name }) => this.stateOf(name));
    return states.reduce((sum, state) => sum + (state === null ? 0 : machineMemory(state)), 0);
  }

  /** Starts a container and marks it as running at once, so that an exit before the next poll is noticed. */
  #launch(container: RunningContainer): void {
    container.wasRunning = true;
    container.startedMs = this.nowMs;
    this.startNodes(container.nodes);
  }

  #handleExit(container: RunningContainer, isOutOfMemory: boolean): void {
    container.isOutOfMemory = isOutOfMemory;
    if (container.nodes.length > 0 && !container.isStoppedByHand)
      container.exitCode = this.#exitCodeOf(container);
    container.endedMs = this.nowMs;
    scheduleRestart(container, this.nowMs);
  }

  /**
   * Returns the exit code from the last `exited` event since the start, or 137 for a killed process, which
   * emits none.
   */
  #exitCodeOf({ nodes, startedMs }: RunningContainer): number {
    const { recorder, zeroUs } = this.simulation;
    const last = recorder.announcements.findLast(
      ({ node, event, atUs }) =>
        event === 'exited' && nodes.includes(node) && atUs - zeroUs >= startedMs * 1000,
    );
    return last === undefined ? SIGKILL_EXIT_CODE : Number(last.message);
  }

  advanceOneCommand(): void {
    this.advance(COMMAND_DURATION_US);
  }

  /** Advances time until a condition holds. Returns false if the timeout expires first. */
  advanceUntil(condition: () => boolean, timeoutMs: number): boolean {
    const untilUs = this.simulation.nowUs + timeoutMs * 1000;
    while (!condition() && this.simulation.nowUs < untilUs) this.advance(WAIT_STEP_US);
    return condition();
  }

  do(action: Action): void {
    this.simulation.do(action);
  }

  /**
   * Stops containers like `docker stop` and advances time until they exit. A null `graceMs` means the
   * service's own.
   */
  stop(containers: readonly RunningContainer[], graceMs: number | null): void {
    const running = containers.filter((container) => this.isRunning(container));
    for (const { restarts } of containers) restarts.atMs = null;
    for (const container of running) {
      this.unpause(container);
      container.isStoppedByHand = true;
      container.status = 'exited';
      container.exitCode = 0;
    }
    const nodes = running.flatMap((container) => container.nodes).filter((node) => this.#isActive(node));
    if (nodes.length > 0) this.do({ do: 'stop', target: nodes });
    const haveExited = () => nodes.every((node) => !this.#isActive(node));
    const fromMs = this.nowMs;
    if (graceMs !== null && !this.advanceUntil(haveExited, graceMs)) {
      for (const container of running) if (this.isRunning(container)) container.exitCode = SIGKILL_EXIT_CODE;
      this.do({ do: 'kill', target: nodes });
    }
    this.advanceUntil(haveExited, 60 * 1000);
    for (const container of running)
      if (container.nodes.length > 0 && this.nowMs - fromMs >= container.service.stopGraceMs)
        container.exitCode = SIGKILL_EXIT_CODE;
    this.advanceOneCommand();
  }

  kill(containers: readonly RunningContainer[]): void {
    const nodes = containers.flatMap((container) => container.nodes).filter((node) => this.#isActive(node));
    for (const container of containers) {
      this.unpause(container);
      container.restarts.atMs = null;
      container.isStoppedByHand = true;
      container.status = 'exited';
      container.exitCode = SIGKILL_EXIT_CODE;
    }
    if (nodes.length > 0) this.do({ do: 'kill', target: nodes });
    this.advanceOneCommand();
  }

  start(containers: readonly RunningContainer[]): void {
    for (const container of containers) {
      const isUp = this.isRunning(container);
      container.isRemoved = false;
      container.isStoppedByHand = false;
      container.status = 'running';
      if (isUp) continue;
      Object.assign(container.restarts, initialRestartState());
      this.#launch(container);
    }
    this.advanceOneCommand();
  }

  startNodes(names: readonly string[]): void {
    const nodes = names.filter((node) => !this.isUp(node));
    for (const node of nodes) this.onStart(node);
    if (nodes.length > 0) this.do({ do: 'start', target: nodes });
  }

  /** Discards what the start script of a node's container wrote outside its volumes. */
  clearLayer(node: string): void {
    if (isScriptedNode(this.deployment, node)) runtimeOf(this.simulation.cluster.world).clearLayer(node);
  }

  /** Resets a node's disk to its initial content. */
  resetDisk(node: string): void {
    const { cluster } = this.simulation;
    const { behaviour, spec } = cluster.world.plan.programs[cluster.processByName.get(node)!]!;
    processOf(cluster, node).disk = behaviour.format(spec);
  }

  pause(container: RunningContainer): void {
    container.isPaused = true;
    const nodes = container.nodes.filter((node) => this.isUp(node));
    if (nodes.length > 0) this.do({ do: 'pause', target: nodes, forUs: null });
  }

  unpause(container: RunningContainer): void {
    if (!container.isPaused) return;
    container.isPaused = false;
    if (container.nodes.length > 0) this.do({ do: 'resume', target: container.nodes });
  }
}

export const secondsToUs = (count: number): number => Math.round(count * SECOND_US);
