/** Runs health checks in the runtime, and derives a container's health from them by Docker's rules. */
import type { World } from '../../engine/world.ts';
import { runtimeOf } from '../runtime/containerRuntime.ts';
import { type DockerContainer, dockerStateOf, setDockerTimer } from './dockerState.ts';

function isInStartPeriod(world: World, container: DockerContainer): boolean {
  const { health, startedUs } = dockerStateOf(world, container);
  return health.status === 'starting' && world.nowUs - startedUs < container.check!.startPeriodMs * 1000;
}

function cancelCheck(world: World, container: DockerContainer): void {
  const { health } = dockerStateOf(world, container);
  if (health.execId !== null) runtimeOf(world).cancel(health.execId);
  health.execId = null;
  health.round++;
}

/** Without `atUs`, the next check is one interval away. */
export function scheduleCheck(world: World, container: DockerContainer, atUs?: number): void {
  const { check, runtimeName } = container;
  if (check === null) return;
  cancelCheck(world, container);
  const intervalMs = isInStartPeriod(world, container) ? check.startIntervalMs : check.intervalMs;
  const { round } = dockerStateOf(world, container).health;
  setDockerTimer(world, atUs ?? world.nowUs + intervalMs * 1000, {
    kind: 'check',
    container: runtimeName,
    round,
  });
}

/** A stopped or paused container is not checked, and counts as unhealthy. */
export function stopChecks(world: World, container: DockerContainer): void {
  cancelCheck(world, container);
  dockerStateOf(world, container).health.status = 'unhealthy';
}

export function runCheck(world: World, container: DockerContainer): void {
  const { check, nodes, runtimeName } = container;
  if (nodes.length === 0) {
    endCheck(world, container, 0, '');
    return;
  }
  const { health } = dockerStateOf(world, container);
  health.execId = runtimeOf(world).exec(runtimeName, check!.words, null);
  const timer = { kind: 'check-time-out', container: runtimeName, round: health.round } as const;
  setDockerTimer(world, world.nowUs + check!.timeoutMs * 1000, timer);
}

export function timeOutCheck(world: World, container: DockerContainer): void {
  endCheck(world, container, -1, `Health check exceeded timeout (${container.check!.timeoutMs / 1000}s)`);
}

export function endCheck(world: World, container: DockerContainer, exitCode: number, output: string): void {
  const { health } = dockerStateOf(world, container);
  health.last = { exitCode, output };
  if (exitCode === 0) {
    health.status = 'healthy';
    health.failingStreak = 0;
  } else if (!isInStartPeriod(world, container) && ++health.failingStreak >= container.check!.retries)
    health.status = 'unhealthy';
  scheduleCheck(world, container);
}
