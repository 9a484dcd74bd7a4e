/** Creates the containers of a deployment, with their Docker names and the Redis nodes in each. */

import { healthCheckOf } from '../../../containers/healthCheck.ts';
import type { Deployment } from '../../../domain/deployment/deployment.ts';
import type { PreparedRun } from '../../../domain/scenario/preparedRun.ts';
import type { ComposeProject } from '../../../input/compose/composeProject.ts';
import { readHealthCheck } from '../../../input/compose/parser/healthCheck.ts';
import { memoryLimit } from '../../../input/compose/parser/memoryLimit.ts';
import { readProject } from '../../../input/compose/readProject.ts';
import { buildsOf, imageOf } from '../../../input/compose/serviceImages.ts';
import { createInstances, type ServiceInstance } from '../../../input/compose/serviceInstances.ts';
import { readDeploymentSource } from '../../../input/load/loadDeployment.ts';
import { memoize } from '../../../util/memoize.ts';
import { podContainersOf } from './podContainers.ts';
import { initialRestartState } from './restartPolicy.ts';
import { INITIAL_START_MS, type RunningContainer } from './runningContainer.ts';

export interface ContainerSet {
  readonly project: ComposeProject | null;
  readonly containers: readonly RunningContainer[];
}

/**
 * Returns the nodes in a container. A single node has the container's name; several are named
 * `<name>-<port>`.
 */
function nodesIn({ name }: ServiceInstance, { redis, sentinels }: Deployment): string[] {
  const nodes = [...redis, ...sentinels];
  return nodes
    .filter((node) => node.name === name || node.name === `${name}-${node.config.port}`)
    .map((node) => node.name);
}

/** Returns the Compose project that the deployment was loaded from. Null if there is none. */
function readProjectOf({
  path,
  reading,
  isDeployment,
  scenario: { deployment },
}: PreparedRun): ComposeProject | null {
  const project = readProject([path, ...(reading?.file ?? [])], {}, []);
  const instances = project === null ? [] : createInstances(project);
  const placed = instances.flatMap((instance) => nodesIn(instance, deployment));
  if (!isDeployment || placed.length === deployment.redis.length + deployment.sentinels.length)
    return project;
  // Loading has added profiles or files. Finding out which repeats the containers' start-up.
  return readDeploymentSource(path, reading ?? {}).compose?.project ?? null;
}

const projectOf = memoize(readProjectOf);

/**
 * Creates a deployment's containers or pods. The list is empty if the nodes run directly on hosts. The
 * services in `notCreated` have no container yet.
 */
export function createContainers(prepared: PreparedRun, notCreated: ReadonlySet<string>): ContainerSet {
  const { deployment } = prepared.scenario;
  if (deployment.kubernetes !== undefined) return { project: null, containers: podContainersOf(deployment) };
  const project = deployment.containers ? projectOf(prepared) : null;
  if (project === null) return { project: null, containers: [] };
  const builds = buildsOf(project);
  const services = [...project.services, ...project.inactive];
  const containers = createInstances({ ...project, services }).map((place): RunningContainer => {
    const { service } = place;
    const index = Number(/^-(\d+)$/.exec(place.name.slice(service.name.length))?.[1] ?? 1);
    const nodes = nodesIn(place, deployment);
    const image = imageOf(service, builds, []);
    const isStarted =
      !notCreated.has(service.name) && (nodes.length > 0 || project.services.includes(service));
    return {
      name: service.containerName ?? `${project.name}-${service.name}-${index}`,
      id: place.hostname,
      service,
      index,
      place,
      image,
      check: healthCheckOf(image?.healthCheck ?? {}, readHealthCheck(service.yaml)),
      memoryBytes: memoryLimit(service)?.bytes ?? Number.POSITIVE_INFINITY,
      nodes,
      status: isStarted ? 'running' : 'exited',
      isRemoved: !isStarted,
      isPaused: false,
      isStoppedByHand: false,
      wasRunning: isStarted,
      startedMs: INITIAL_START_MS,
      endedMs: INITIAL_START_MS,
      exitCode: 0,
      isOutOfMemory: false,
      restarts: initialRestartState(),
    };
  });
  return { project, containers };
}
