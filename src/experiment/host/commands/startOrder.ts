/** Starts containers in Docker Compose's dependency order and waits for their health checks. */
import { healthyDependencies } from '../../../input/compose/parser/healthCheck.ts';
import type { RunningContainer } from '../containers/runningContainer.ts';
import type { DockerHost } from '../dockerHost.ts';

const POLL_INTERVAL_US = 500_000;

/** Returns Compose's error for a container that has exited or is unhealthy. Null if there is none. */
function findStartError(
  containers: readonly RunningContainer[],
  { runtime, health }: DockerHost,
): string | null {
  const exited = containers.find((container) => !runtime.isRunning(container));
  if (exited !== undefined) return `container ${exited.name} exited (${exited.exitCode})`;
  const unhealthy = containers.find((container) => health.statusOf(container) === 'unhealthy');
  return unhealthy === undefined ? null : `container ${unhealthy.name} is unhealthy`;
}

/**
 * Implements `--wait`: advances time until all containers with a health check are healthy. Returns an error
 * or null.
 */
export async function waitUntilHealthy(
  containers: readonly RunningContainer[],
  host: DockerHost,
  timeoutMs = Number.POSITIVE_INFINITY,
): Promise<string | null> {
  const { runtime, health } = host;
  const untilMs = runtime.nowMs + timeoutMs;
  for (;;) {
    await health.evaluate();
    const error = findStartError(containers, host);
    if (error !== null || !containers.some((container) => health.statusOf(container) === 'starting'))
      return error;
    if (runtime.nowMs >= untilMs) return `application not healthy after ${timeoutMs / 1000}s`;
    runtime.advance(POLL_INTERVAL_US);
  }
}

/**
 * Returns the containers that can start now, because no direct or indirect dependency has to become healthy
 * first.
 */
function startableContainers(
  containers: readonly RunningContainer[],
  isHealthy: (service: string) => boolean,
): readonly RunningContainer[] {
  const blocked = new Set<string>();
  for (let size = -1; size < blocked.size; ) {
    size = blocked.size;
    for (const { service } of containers) {
      if (
        service.dependsOn.some((name) => blocked.has(name)) ||
        !healthyDependencies(service.yaml).every(isHealthy)
      )
        blocked.add(service.name);
    }
  }
  return containers.filter(({ service }) => !blocked.has(service.name));
}

/**
 * Starts each container once its `depends_on` conditions are met. Returns an error if a dependency fails,
 * else null.
 */
export async function startInOrder(
  containers: readonly RunningContainer[],
  host: DockerHost,
): Promise<string | null> {
  const { runtime, health } = host;
  const containersOfService = (name: string) =>
    runtime.containers.filter((container) => container.service.name === name && !container.isRemoved);
  const isHealthy = (name: string) => {
    const all = containersOfService(name);
    return all.length > 0 && all.every((container) => health.statusOf(container) === 'healthy');
  };
  let pending = containers;
  if (pending.length === 0) runtime.advanceOneCommand();
  while (pending.length > 0) {
    await health.evaluate();
    const next = startableContainers(pending, isHealthy);
    runtime.start(next);
    pending = pending.filter((container) => !next.includes(container));
    const awaited = pending
      .flatMap(({ service }) => healthyDependencies(service.yaml))
      .flatMap(containersOfService);
    const running = awaited.filter((container) => runtime.isRunning(container));
    // The remaining containers wait for each other, or for a container that will never start.
    if (next.length === 0 && running.length === 0) break;
    const unchecked = awaited.find((container) => container.check === null);
    const error =
      unchecked === undefined
        ? findStartError(running, host)
        : `container ${unchecked.name} has no healthcheck configured`;
    if (error !== null) return `dependency failed to start: ${error}`;
    if (pending.length > 0) runtime.advance(POLL_INTERVAL_US);
  }
  return null;
}
