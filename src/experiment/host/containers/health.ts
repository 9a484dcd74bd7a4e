/**
 * Whether containers are healthy, by Docker's rules. A check changes nothing in the cluster that is rehearsed: each is made in a
 * copy of it as it was when the check was due, and only when somebody wants to know.
 */

import type { World } from '../../../engine/world.ts';
import type { HealthCheck } from '../../../input/docker/healthCheck.ts';
import type { RunningContainer } from './box.ts';
import type { DockerRuntime } from './site.ts';

export type HealthStatus = 'starting' | 'healthy' | 'unhealthy';

export interface ProbeResult {
  readonly exitCode: number;
  readonly output: string;
  readonly tookMs: number;
}

/** Calls a check in a container of this world, which nobody else uses. */
export type Probe = (box: RunningContainer, check: HealthCheck, world: World) => Promise<ProbeResult>;

interface Due {
  readonly atMs: number;
  readonly world: World;
}

/** One container's. */
interface Watch {
  readonly check: HealthCheck;
  status: HealthStatus;
  failingStreak: number;
  /** Nobody asks a container that is paused or down. */
  isOn: boolean;
  wasPaused: boolean;
  startedMs: number;
  nextMs: number;
  /** Checks whose results nobody wanted to know yet. */
  due: Due[];
  last: ProbeResult | null;
}

export class Health {
  readonly #site: DockerRuntime;
  readonly #probe: Probe;
  readonly #watches = new Map<RunningContainer, Watch>();
  #copy: Due | null = null;

  /** Containers that run already have done so for long. */
  constructor(site: DockerRuntime, probe: Probe) {
    this.#site = site;
    this.#probe = probe;
    for (const box of site.boxes) {
      const { check } = box;
      if (check === null) continue;
      const isOn = site.isRunning(box);
      this.#watches.set(box, {
        check,
        status: isOn ? 'starting' : 'unhealthy',
        // So that the first check decides.
        failingStreak: check.retries - 1,
        isOn,
        wasPaused: false,
        startedMs: Number.NEGATIVE_INFINITY,
        nextMs: site.nowMs + check.intervalMs,
        // Its last check is over.
        due: isOn ? [{ ...this.#now(), atMs: site.nowMs - check.timeoutMs }] : [],
        last: null,
      });
    }
  }

  /** Null: it has no check. */
  statusOf(box: RunningContainer): HealthStatus | null {
    return this.#watches.get(box)?.status ?? null;
  }

  /** `{{json .State.Health}}` */
  detailsOf(box: RunningContainer): object | null {
    const watch = this.#watches.get(box);
    if (watch === undefined) return null;
    const { status: Status, failingStreak: FailingStreak, last } = watch;
    const Log = last === null ? [] : [{ ExitCode: last.exitCode, Output: last.output }];
    return { Status, FailingStreak, Log };
  }

  #now(): Due {
    const { nowMs, play } = this.#site;
    if (this.#copy?.atMs !== nowMs) this.#copy = { atMs: nowMs, world: play.cluster.world.fork() };
    return this.#copy;
  }

  /** Time has passed. */
  tick(): void {
    const { nowMs } = this.#site;
    for (const [box, watch] of this.#watches) {
      const isRunning = this.#site.isRunning(box);
      if (!isRunning || box.isPaused) {
        Object.assign(watch, { isOn: false, wasPaused: isRunning, status: 'unhealthy', due: [] });
      } else if (!watch.isOn) {
        if (!watch.wasPaused)
          Object.assign(watch, { status: 'starting', failingStreak: 0, startedMs: nowMs });
        watch.isOn = true;
        watch.nextMs = nowMs + this.#waitMs(watch);
      } else if (nowMs >= watch.nextMs) {
        // Older ones do not count any more, whatever came of them.
        watch.due = [...watch.due, this.#now()].slice(-watch.check.retries);
        watch.nextMs = nowMs + this.#waitMs(watch) + (this.#site.isFrozen(box) ? watch.check.timeoutMs : 0);
      }
    }
  }

  #waitMs({ status, startedMs, check }: Watch): number {
    const isEarly = status === 'starting' && this.#site.nowMs - startedMs < check.startPeriodMs;
    return isEarly ? check.startIntervalMs : check.intervalMs;
  }

  /** Makes the checks that are due, the last first: one that goes well says all. */
  async look(): Promise<void> {
    for (const [box, watch] of this.#watches) {
      const { due } = watch;
      const results: [Due, ProbeResult][] = [];
      const open: Due[] = [];
      for (const each of due.toReversed()) {
        const result = await this.#probe(box, watch.check, each.world);
        if (each.atMs + result.tookMs > this.#site.nowMs) open.unshift(each);
        else {
          results.unshift([each, result]);
          if (result.exitCode === 0) break;
        }
      }
      for (const [{ atMs }, result] of results) this.#take(watch, atMs, result);
      watch.due = open;
    }
  }

  #take(watch: Watch, atMs: number, result: ProbeResult): void {
    const { check, startedMs } = watch;
    watch.last = result;
    if (result.exitCode === 0) {
      watch.status = 'healthy';
      watch.failingStreak = 0;
      return;
    }
    if (watch.status === 'starting' && atMs - startedMs < check.startPeriodMs) return;
    watch.failingStreak++;
    if (watch.failingStreak >= check.retries) watch.status = 'unhealthy';
  }
}
