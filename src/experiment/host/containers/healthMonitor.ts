/**
 * Tracks container health by Docker's rules. Health checks do not affect the simulated cluster: each runs in
 * a fork of the world taken when the check was due, and only once the health status is requested.
 */

import type { HealthCheck } from '../../../containers/healthCheck.ts';
import type { World } from '../../../engine/world.ts';
import type { DockerRuntime } from './dockerRuntime.ts';
import type { RunningContainer } from './runningContainer.ts';

export type HealthStatus = 'starting' | 'healthy' | 'unhealthy';

export interface ProbeResult {
  readonly exitCode: number;
  readonly output: string;
  readonly tookMs: number;
}

/** Runs a container's health check against a snapshot of the world. */
export type HealthProbe = (
  container: RunningContainer,
  check: HealthCheck,
  world: World,
) => Promise<ProbeResult>;

interface PendingCheck {
  readonly atMs: number;
  readonly world: World;
}

/** Health check state of one container. */
interface HealthState {
  readonly check: HealthCheck;
  status: HealthStatus;
  failingStreak: number;
  /** False while the container is paused or stopped, when Docker runs no checks. */
  isActive: boolean;
  wasPaused: boolean;
  startedMs: number;
  nextMs: number;
  /** Checks that were due but have not been evaluated yet. */
  pending: PendingCheck[];
  last: ProbeResult | null;
}

export class HealthMonitor {
  readonly #runtime: DockerRuntime;
  readonly #probe: HealthProbe;
  readonly #states = new Map<RunningContainer, HealthState>();
  #latestSnapshot: PendingCheck | null = null;

  /** Treats containers that are already running as past their start period. */
  constructor(runtime: DockerRuntime, probe: HealthProbe) {
    this.#runtime = runtime;
    this.#probe = probe;
    for (const container of runtime.containers) {
      const { check } = container;
      if (check === null) continue;
      const isActive = runtime.isRunning(container);
      this.#states.set(container, {
        check,
        status: isActive ? 'starting' : 'unhealthy',
        // One failure short of the limit, so that the first check decides the status.
        failingStreak: check.retries - 1,
        isActive,
        wasPaused: false,
        startedMs: Number.NEGATIVE_INFINITY,
        nextMs: runtime.nowMs + check.intervalMs,
        // Backdated, so that the check has already finished.
        pending: isActive ? [{ ...this.#snapshot(), atMs: runtime.nowMs - check.timeoutMs }] : [],
        last: null,
      });
    }
  }

  /** Returns the status as of the last evaluation. Null if the container has no health check. */
  statusOf(container: RunningContainer): HealthStatus | null {
    return this.#states.get(container)?.status ?? null;
  }

  /** Returns the value of `{{json .State.Health}}`. Null if the container has no health check. */
  detailsOf(container: RunningContainer): object | null {
    const state = this.#states.get(container);
    if (state === undefined) return null;
    const { status: Status, failingStreak: FailingStreak, last } = state;
    const Log = last === null ? [] : [{ ExitCode: last.exitCode, Output: last.output }];
    return { Status, FailingStreak, Log };
  }

  #snapshot(): PendingCheck {
    const { nowMs, simulation } = this.#runtime;
    if (this.#latestSnapshot?.atMs !== nowMs)
      this.#latestSnapshot = { atMs: nowMs, world: simulation.cluster.world.fork() };
    return this.#latestSnapshot;
  }

  /** Notes container starts, stops and pauses, and queues the checks that are due. Call as time advances. */
  tick(): void {
    const { nowMs } = this.#runtime;
    for (const [container, state] of this.#states) {
      const isRunning = this.#runtime.isRunning(container);
      if (!isRunning || container.isPaused) {
        Object.assign(state, { isActive: false, wasPaused: isRunning, status: 'unhealthy', pending: [] });
      } else if (!state.isActive) {
        if (!state.wasPaused)
          Object.assign(state, { status: 'starting', failingStreak: 0, startedMs: nowMs });
        state.isActive = true;
        state.nextMs = nowMs + this.#intervalMs(state);
      } else if (nowMs >= state.nextMs) {
        // Only the last `retries` checks can affect the status.
        state.pending = [...state.pending, this.#snapshot()].slice(-state.check.retries);
        state.nextMs =
          nowMs +
          this.#intervalMs(state) +
          (this.#runtime.hasPausedNode(container) ? state.check.timeoutMs : 0);
      }
    }
  }

  #intervalMs({ status, startedMs, check }: HealthState): number {
    const isInStartPeriod = status === 'starting' && this.#runtime.nowMs - startedMs < check.startPeriodMs;
    return isInStartPeriod ? check.startIntervalMs : check.intervalMs;
  }

  /**
   * Evaluates the queued checks, newest first, stopping at the first success, which makes older results
   * irrelevant.
   */
  async evaluate(): Promise<void> {
    for (const [container, state] of this.#states) {
      const { pending } = state;
      const results: [PendingCheck, ProbeResult][] = [];
      const unfinished: PendingCheck[] = [];
      for (const each of pending.toReversed()) {
        const result = await this.#probe(container, state.check, each.world);
        if (each.atMs + result.tookMs > this.#runtime.nowMs) unfinished.unshift(each);
        else {
          results.unshift([each, result]);
          if (result.exitCode === 0) break;
        }
      }
      for (const [{ atMs }, result] of results) this.#applyResult(state, atMs, result);
      state.pending = unfinished;
    }
  }

  #applyResult(state: HealthState, atMs: number, result: ProbeResult): void {
    const { check, startedMs } = state;
    state.last = result;
    if (result.exitCode === 0) {
      state.status = 'healthy';
      state.failingStreak = 0;
      return;
    }
    if (state.status === 'starting' && atMs - startedMs < check.startPeriodMs) return;
    state.failingStreak++;
    if (state.failingStreak >= check.retries) state.status = 'unhealthy';
  }
}
