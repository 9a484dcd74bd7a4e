/** Finds the nodes that Compose never starts, by running the health checks and jobs that they wait for. */

import { addNotChecked } from '../../domain/deployment/coverage.ts';
import type { BlockedStart } from '../../domain/deployment/validation/blockedStarts.ts';
import type { Container, StartResult } from '../../platforms/containers/container.ts';
import { healthCheckOf } from '../../platforms/containers/images/healthCheck.ts';
import type { Problems } from '../../util/parsing/problems.ts';
import { child, childText, entriesOf } from '../../util/parsing/yamlTree.ts';
import type { NodeOrigin } from './containerNodes.ts';
import { containerOf } from './containerSpec.ts';
import { healthyStateOf, isServerOrigin } from './healthyStates.ts';
import { readHealthCheck } from './parser/healthCheck.ts';
import { type ImageBuilds, imageOf } from './serviceImages.ts';
import type { ServiceInstance } from './serviceInstances.ts';
import { type DependencyOutcome, outcomeOfRun, runBeside } from './trialCommands.ts';

interface ProjectWithContainers {
  readonly instances: readonly ServiceInstance[];
  readonly containers: readonly Container[];
  readonly origins: ReadonlyMap<string, NodeOrigin>;
  readonly builds: ImageBuilds;
}

/** The `depends_on` entries with a condition that a service waits for, directly or through other services. */
function conditionsOf(name: string, instances: readonly ServiceInstance[]) {
  const serviceOf = (wanted: string) => instances.find(({ service }) => service.name === wanted)?.service;
  const names = new Set([name]);
  for (const each of names) for (const other of serviceOf(each)?.dependsOn ?? []) names.add(other);
  return [...names]
    .flatMap((each) => entriesOf(child(serviceOf(each)?.yaml, 'depends_on')))
    .filter(([, { value }]) => childText(value, 'required') !== 'false')
    .flatMap(([service, { keyAt, value }]) => {
      const condition = childText(value, 'condition') || 'service_started';
      return condition === 'service_started'
        ? []
        : { service, isHealth: condition === 'service_healthy', at: keyAt };
    });
}

/** Runs a command in a copy of a container, beside the containers that do not wait for it. */
function runIn(
  container: Container,
  words: readonly string[],
  { containers, instances }: ProjectWithContainers,
): StartResult {
  const { placement } = container;
  const running = containers.filter((each) =>
    conditionsOf(each.placement.service, instances).every(({ service }) => service !== placement.service),
  );
  return runBeside(container, words, running);
}

function outcomeOf(name: string, isHealth: boolean, project: ProjectWithContainers): DependencyOutcome {
  const { instances, origins, builds } = project;
  const instance = instances.find(({ service }) => service.name === name);
  // The user has excluded the service, or scaled it to 0.
  if (instance === undefined) return 'met';
  const origin = [...origins.values()].find((each) => each.instance.name === instance.name);
  const image = origin?.image ?? imageOf(instance.service, builds, []);
  if (image === null) return 'unknown';
  if (!isHealth) {
    if (origin !== undefined) return { why: 'it is a server that keeps running' };
    const job = containerOf(instance, instances, image);
    const needsPrivilege =
      /\bsysctl\b/.test(job.call.words.join(' ')) &&
      childText(instance.service.yaml, 'privileged') !== 'true';
    if (job.call.words.length === 0 || needsPrivilege) return 'unknown';
    const containers = project.containers.filter(({ placement }) => placement.service !== name);
    return outcomeOfRun(runIn(job, job.call.words, { ...project, containers }), 'its command');
  }
  const own = readHealthCheck(instance.service.yaml);
  const check = healthCheckOf(image.healthCheck ?? {}, own);
  if (check === null)
    return image.vendor === 'other' && own.words === undefined
      ? 'unknown'
      : { why: 'it has no health check' };
  if (/\s/.test(check.words[0]!)) return { why: 'its health check has a whole command line after CMD' };
  // The copy lacks the server's process, and the files that the server writes.
  if (
    origin === undefined ||
    /\b(?:pgrep|pidof|ps|kill|netstat|ss)\b|\/proc\/|\.(?:pid|sock|log|rdb|aof)\b/.test(check.words.join(' '))
  )
    return 'unknown';
  return outcomeOfRun(
    runIn({ ...origin.container, files: origin.server.files, build: [] }, check.words, project),
    'its health check',
  );
}

/** Why a health check that passes at the first start may not do so after a failover, if `recreate` cannot tell. */
function doubtAfterFailover(
  service: string,
  waiting: NodeOrigin,
  { origins }: ProjectWithContainers,
): string | null {
  const states = [...origins.values()]
    .filter(({ instance }) => instance.service.name === service)
    .map(healthyStateOf);
  if (states.includes('unknown')) return 'which may depend on its role';
  return states.includes('synced') && isServerOrigin(waiting)
    ? `which as a replica needs its master, and after a failover that can be ${waiting.instance.name}`
    : null;
}

export function findUnmetDependencies(
  project: ProjectWithContainers,
  problems: Problems,
): readonly BlockedStart[] {
  const outcomes = new Map<string, DependencyOutcome>();
  const doubted = new Set<string>();
  return [...project.origins].flatMap(([node, origin]) => {
    for (const { service, isHealth, at } of conditionsOf(origin.instance.service.name, project.instances)) {
      const wait = `depends_on waits for ${service} to ${isHealth ? 'be healthy' : 'complete'}`;
      const outcome = outcomes.get(wait) ?? outcomeOf(service, isHealth, project);
      if (outcome === 'unknown' && !outcomes.has(wait))
        addNotChecked(problems, at, 'depends_on', `${wait}, and ${node} does not start unless that happens`);
      outcomes.set(wait, outcome);
      const doubt =
        isHealth && outcome === 'met' && !doubted.has(wait) && doubtAfterFailover(service, origin, project);
      if (doubt) {
        doubted.add(wait);
        addNotChecked(problems, at, 'depends_on', `${wait}, ${doubt}`);
      }
      if (typeof outcome === 'object')
        return {
          node,
          at,
          reason: `${wait}, but ${outcome.why}`,
          hint: `correct ${service}, or use condition: service_started`,
        };
    }
    return [];
  });
}
