/** In which order Docker Compose starts containers, and what it waits for. */
import { healthyBefore } from '../../../input/compose/reading/healthCheck.ts';
import type { RunningContainer } from '../containers/box.ts';
import type { DockerHost } from '../dockerHost.ts';

const LOOK_US = 500_000;

/** What keeps these from being well for good; null: nothing. */
function wrongWith(boxes: readonly RunningContainer[], { site, health }: DockerHost): string | null {
  const ended = boxes.find((box) => !site.isRunning(box));
  if (ended !== undefined) return `container ${ended.name} exited (${ended.exitCode})`;
  const sick = boxes.find((box) => health.statusOf(box) === 'unhealthy');
  return sick === undefined ? null : `container ${sick.name} is unhealthy`;
}

/** `--wait`: lets time pass until all are healthy that have a check; gives what is wrong, or null. */
export async function untilHealthy(
  boxes: readonly RunningContainer[],
  host: DockerHost,
  longestMs = Number.POSITIVE_INFINITY,
): Promise<string | null> {
  const { site, health } = host;
  const untilMs = site.nowMs + longestMs;
  for (;;) {
    await health.look();
    const wrong = wrongWith(boxes, host);
    if (wrong !== null || !boxes.some((box) => health.statusOf(box) === 'starting')) return wrong;
    if (site.nowMs >= untilMs) return `application not healthy after ${longestMs / 1000}s`;
    site.pass(LOOK_US);
  }
}

/** Those of these that can start now: nobody that they need has to become healthy first. */
function ready(
  boxes: readonly RunningContainer[],
  isHealthy: (service: string) => boolean,
): readonly RunningContainer[] {
  const blocked = new Set<string>();
  for (let size = -1; size < blocked.size; ) {
    size = blocked.size;
    for (const { service } of boxes) {
      if (
        service.dependsOn.some((name) => blocked.has(name)) ||
        !healthyBefore(service.yaml).every(isHealthy)
      )
        blocked.add(service.name);
    }
  }
  return boxes.filter(({ service }) => !blocked.has(service.name));
}

/** Starts these, each when what it depends on is as it wants it; gives why some are not started, or null. */
export async function startInOrder(
  boxes: readonly RunningContainer[],
  host: DockerHost,
): Promise<string | null> {
  const { site, health } = host;
  const of = (name: string) => site.boxes.filter((box) => box.service.name === name && !box.isRemoved);
  const isHealthy = (name: string) => {
    const all = of(name);
    return all.length > 0 && all.every((box) => health.statusOf(box) === 'healthy');
  };
  let rest = boxes;
  if (rest.length === 0) site.passCommand();
  while (rest.length > 0) {
    await health.look();
    const next = ready(rest, isHealthy);
    site.start(next);
    rest = rest.filter((box) => !next.includes(box));
    const awaited = rest.flatMap(({ service }) => healthyBefore(service.yaml)).flatMap(of);
    const running = awaited.filter((box) => site.isRunning(box));
    // Those that wait for each other, or for nobody who comes.
    if (next.length === 0 && running.length === 0) break;
    const unchecked = awaited.find((box) => box.check === null);
    const wrong =
      unchecked === undefined
        ? wrongWith(running, host)
        : `container ${unchecked.name} has no healthcheck configured`;
    if (wrong !== null) return `dependency failed to start: ${wrong}`;
    if (rest.length > 0) site.pass(LOOK_US);
  }
  return null;
}
