/** Reads what `docker compose restart`, `down` and `up` do to each node. */

import { posix } from 'node:path';
import type { ComposeLifecycle } from '../../domain/deployment/deployment.ts';
import type { RedisDraft, SentinelDraft } from '../../domain/deployment/deploymentDraft.ts';
import { isInside, type Mount, mountOf, realPath } from '../../platforms/containers/containerFiles.ts';
import { imageVolumesOf } from '../../platforms/containers/images/image.ts';
import { parseServerCommandLine } from '../../platforms/containers/serverCommandLine.ts';
import { fileStart } from '../../util/parsing/problems.ts';
import { child, childText } from '../../util/parsing/yamlTree.ts';
import type { ComposeService } from './composeProject.ts';
import type { NodeOrigin } from './containerNodes.ts';
import { healthyStateOf } from './healthyStates.ts';
import { healthyDependencies, restartDependencies } from './parser/healthCheck.ts';
import { isForSwarm } from './parser/swarm.ts';
import { dataPathOf } from './serverToNode.ts';
import { isOverwrittenByJob } from './setupJobs.ts';

type DependsOn = NonNullable<ComposeLifecycle['dependsOn']>;
type NodeOrigins = ReadonlyMap<string, NodeOrigin>;

/** Returns the path of a server's config file inside its container. Null if it has none. */
export function configPathOf({ server }: NodeOrigin): string | null {
  const { configPath } = parseServerCommandLine(server.words, fileStart(''));
  if (configPath === null || configPath === '-') return null;
  return realPath(server.files, posix.resolve(server.folder, configPath));
}

/** `findUnmetDependencies` names the health checks for which no state stands. */
function awaitedStateOf(origin: NodeOrigin): DependsOn[string] {
  const state = healthyStateOf(origin);
  return state === 'master' || state === 'replica' ? state : 'running';
}

function dependenciesOf(
  service: ComposeService,
  services: readonly ComposeService[],
  origins: NodeOrigins,
  namesOf: (service: ComposeService) => readonly string[],
): DependsOn {
  const reached = new Set([service]);
  const states: Record<string, DependsOn[string]> = {};
  for (const each of reached)
    for (const other of services.filter(({ name }) => namesOf(each).includes(name))) {
      const { yaml } = each;
      const entry = child(child(yaml, 'depends_on'), other.name);
      const isAwaited =
        healthyDependencies(yaml).includes(other.name) && childText(entry!, 'required') !== 'false';
      const nodes = [...origins].filter(([, { instance }]) => instance.service.name === other.name);
      if (nodes.length === 0) reached.add(other);
      for (const [node, origin] of nodes)
        if (isAwaited) states[node] = nodes.length > other.count ? 'running' : awaitedStateOf(origin);
        else states[node] ??= 'started';
    }
  return states;
}

/** The Docker daemon ignores `on-failure` when it starts. A swarm replaces such a container all the same. */
const needsManualStart = ({ restart, yaml }: ComposeService): boolean =>
  restart.name === 'no' || (restart.name === 'on-failure' && !isForSwarm(yaml));

export function withLifecycle<Draft extends RedisDraft | SentinelDraft>(
  draft: Draft,
  origins: NodeOrigins,
  services: readonly ComposeService[],
): Draft {
  const { node } = draft;
  const origin = origins.get(node.name)!;
  const { server, container } = origin;
  const { service } = origin.instance;
  const lasts = (mount?: Mount): boolean =>
    mount !== undefined && (mount.source !== null || service.volumes.has(mount.target));
  const isLost = (path: string): boolean => !lasts(mountOf(server.files, path));
  const config = node.configFile === 'writable' ? configPathOf(origin) : null;
  const anonymousVolumes = service.mounts.flatMap((mount) =>
    lasts(mount) || mount.content !== null ? [] : mount.target,
  );
  const dependsOn = dependenciesOf(service, services, origins, (each) => each.dependsOn);
  const restartsAfter = dependenciesOf(service, services, origins, ({ yaml }) => restartDependencies(yaml));
  const data = node.kind === 'redis' ? dataPathOf(origin, node.config) : null;
  const keptFolders = imageVolumesOf(origin.image, service.mounts);
  const isInLayer = (path: string | null): boolean =>
    path !== null && !mountOf(server.files, path) && !keptFolders.some((folder) => isInside(path, folder));
  const onDeploy: ComposeLifecycle['onDeploy'] = {
    ...(keptFolders.length > 0 && { keptFolders }),
    ...(isInLayer(config) && { losesConfig: true }),
    ...(isInLayer(data) && { losesData: true }),
  };
  const lifecycle: ComposeLifecycle = {
    ...(config !== null && isLost(config) && { losesConfig: 'with-container' }),
    ...(config !== null && isOverwrittenByJob(container, config) && { losesConfig: 'to-job' }),
    ...(data !== null && isLost(data) && { losesData: true }),
    ...([config, data].some((path) => path !== null && !mountOf(server.files, path)) && { onDeploy }),
    ...(anonymousVolumes.length > 0 && { anonymousVolumes }),
    ...(Object.keys(dependsOn).length > 0 && { dependsOn }),
    ...(Object.keys(restartsAfter).length > 0 && { restartsAfter }),
    ...(container.placement.isRestarted && { isRestarted: true }),
    ...(needsManualStart(service) && { needsManualStart: true }),
    ...(server.sent?.isOwn === false && { isSetUpByJob: true }),
  };
  return Object.keys(lifecycle).length === 0 ? draft : { ...draft, node: { ...node, lifecycle } };
}
