/** Starts containers in Docker Compose's dependency order and waits for their health checks. */
import { healthyDependencies, restartDependencies } from '../../../../input/compose/parser/healthCheck.ts';
import { startOrder } from '../../../../input/compose/serviceInstances.ts';
import { healthOf, type RunningContainer } from '../containers/runningContainer.ts';
import type { DockerHost } from '../dockerHost.ts';

const POLL_INTERVAL_US = 500_000;

/** Returns Compose's error for a container that has exited or is unhealthy. Null if there is none. */
function findStartError(containers: readonly RunningContainer[]): string | null {
  const exited = containers.find((container) => !container.state.isRunning);
  if (exited !== undefined) return `container ${exited.name} exited (${exited.state.exitCode})`;
  const unhealthy = containers.find((container) => healthOf(container) === 'unhealthy');
  return unhealthy === undefined ? null : `container ${unhealthy.name} is unhealthy`;
}

/**
 * Implements `--wait`: advances time until all containers with a health check are healthy. Returns an error
 * or null.
 */
export function waitUntilHealthy(
  containers: readonly RunningContainer[],
  host: DockerHost,
  timeoutMs = Number.POSITIVE_INFINITY,
): string | null {
  const { runtime } = host;
  const untilMs = runtime.nowMs + timeoutMs;
  for (;;) {
    const error = findStartError(containers);
    if (error !== null || !containers.some((container) => healthOf(container) === 'starting')) return error;
    if (runtime.nowMs >= untilMs) return `application not healthy after ${timeoutMs / 1000}s`;
    runtime.advance(POLL_INTERVAL_US);
  }
}

/** The containers, and those of all services that they depend on. */
export function withDependencies(
  containers: readonly RunningContainer[],
  { runtime }: DockerHost,
): RunningContainer[] {
  const all = new Set(containers);
  for (const { service } of all)
    for (const other of runtime.containers)
      if (service.dependsOn.includes(other.service.name)) all.add(other);
  return runtime.containers.filter((container) => all.has(container));
}

/** Groups containers so that each comes after those that it depends on. */
export function inDependencyOrder(containers: readonly RunningContainer[]): RunningContainer[][] {
  return startOrder(containers.map(({ service }) => service)).map((services) =>
    containers.filter(({ service }) => services.includes(service)),
  );
}

export function stopInOrder(
  containers: readonly RunningContainer[],
  host: DockerHost,
  graceMs: number | null,
): void {
  for (const group of inDependencyOrder(containers).reverse()) host.runtime.stop(group, graceMs);
}

/** Follows only the dependencies with `restart: true`. With `hasDependents`, it also restarts the services that have one. */
export function restartInOrder(
  containers: readonly RunningContainer[],
  host: DockerHost,
  graceMs: number | null,
  hasDependents: boolean,
): void {
  const needs = (one: RunningContainer, other: RunningContainer): boolean =>
    restartDependencies(one.service.yaml).includes(other.service.name);
  const pending = new Set(containers);
  for (const each of hasDependents ? pending : [])
    for (const other of host.runtime.containers)
      if (!other.state.isRemoved && needs(other, each)) pending.add(other);
  while (pending.size > 0) {
    const next = [...pending].filter((one) => ![...pending].some((other) => needs(one, other)));
    const awaited = host.runtime.containers.filter((other) =>
      next.some(
        (one) => needs(one, other) && healthyDependencies(one.service.yaml).includes(other.service.name),
      ),
    );
    if (next.length === 0 || waitUntilHealthy(awaited, host) !== null) return;
    host.runtime.restart(next, graceMs);
    for (const each of next) pending.delete(each);
  }
}

/**
 * Starts each container once its `depends_on` conditions are met. Returns an error if a dependency fails,
 * else null.
 */
export function startInOrder(containers: readonly RunningContainer[], host: DockerHost): string | null {
  const { runtime } = host;
  const containersOfService = (name: string) =>
    runtime.containers.filter((container) => container.service.name === name && !container.state.isRemoved);
  const isHealthy = (name: string) => {
    const all = containersOfService(name);
    return all.length > 0 && all.every((container) => healthOf(container) === 'healthy');
  };
  let pending = containers;
  if (pending.length === 0) runtime.advanceOneCommand();
  while (pending.length > 0) {
    const next = inDependencyOrder(pending)[0]!.filter(({ service }) =>
      healthyDependencies(service.yaml).every(isHealthy),
    );
    runtime.start(next);
    pending = pending.filter((container) => !next.includes(container));
    const awaited = pending
      .flatMap(({ service }) => healthyDependencies(service.yaml))
      .flatMap(containersOfService);
    const running = awaited.filter((container) => container.state.isRunning);
    // The remaining containers wait for each other, or for a container that will never start.
    if (next.length === 0 && running.length === 0) break;
    const unchecked = awaited.find((container) => container.check === null);
    const error =
      unchecked === undefined
        ? findStartError(running)
        : `container ${unchecked.name} has no healthcheck configured`;
    if (error !== null) return `dependency failed to start: ${error}`;
    if (next.length === 0) runtime.advance(POLL_INTERVAL_US);
  }
  return null;
}
