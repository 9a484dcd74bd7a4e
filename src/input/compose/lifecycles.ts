/** Reads what `docker compose down` and `up` do to each node. */

import { posix } from 'node:path';
import { type Mount, mountOf, realPath } from '../../containers/containerFiles.ts';
import { parseServerCommandLine } from '../../containers/serverCommandLine.ts';
import type { ComposeLifecycle } from '../../domain/deployment/deployment.ts';
import type { RedisDraft, SentinelDraft } from '../../domain/deployment/deploymentDraft.ts';
import { fileStart } from '../../util/parsing/problems.ts';
import { child, childText } from '../../util/parsing/yamlTree.ts';
import type { ComposeService } from './composeProject.ts';
import type { NodeOrigin } from './containerNodes.ts';
import { referencedTexts } from './mayStartServer.ts';
import { healthyDependencies, readHealthCheck } from './parser/healthCheck.ts';
import { dataPathOf } from './serverToNode.ts';
import { isOverwrittenByJob } from './setupJobs.ts';

type Dependencies = NonNullable<ComposeLifecycle['dependsOn']>;
type Origins = ReadonlyMap<string, NodeOrigin>;

/** Returns the path of a server's config file inside its container. Null if it has none. */
export function configPathOf({ server }: NodeOrigin): string | null {
  const { configPath } = parseServerCommandLine(server.words, fileStart(''));
  if (configPath === null || configPath === '-') return null;
  return realPath(server.files, posix.resolve(server.folder, configPath));
}

/** redis-cli exits with 0 after an error reply, so a replica's refusal fails only a check that tests the reply. */
const TESTED_WRITE =
  /-cli\b(?:[^|;&\n]* -e\b[^|;&\n]* (?:set|setex|incr) |[^|;&\n]* (?:set|setex|incr) [^;&\n]*(?:\| *grep|\)"? *==? ))/i;

/** A health check that mentions both roles, negates its test or has an alternative is taken to pass in either. */
function healthyStateOf({ instance, container }: NodeOrigin): Dependencies[string] {
  const command = (readHealthCheck(instance.service.yaml).words ?? []).join(' ');
  const text = [...referencedTexts(container, container.call, [command])]
    .join('\n')
    .replace(/^\s*#.*|\|\| *exit 1/gm, '');
  const test = /\b(?:info|role)\b(.*)/is.exec(text)?.[1] ?? '';
  const asMaster =
    /(?<![\w-])master(?![\w-])|connected_slaves:\[?[1-9]/.test(test) || TESTED_WRITE.test(text);
  const asReplica = /(?<![\w-])slave(?![\w-])|master_link_status:up/.test(test);
  if (asMaster === asReplica || /!|\|\||grep +-\w*v|\b(?:if|case|sentinel|readonly)\b/i.test(text))
    return 'running';
  return asMaster ? 'master' : 'replica';
}

function dependenciesOf(
  service: ComposeService,
  services: readonly ComposeService[],
  origins: Origins,
): Dependencies {
  const reached = new Set([service]);
  const states: Record<string, Dependencies[string]> = {};
  for (const { dependsOn, yaml } of reached)
    for (const other of services.filter(({ name }) => dependsOn.includes(name))) {
      const entry = child(child(yaml, 'depends_on'), other.name);
      const isAwaited =
        healthyDependencies(yaml).includes(other.name) && childText(entry!, 'required') !== 'false';
      const nodes = [...origins].filter(([, { instance }]) => instance.service.name === other.name);
      if (nodes.length === 0) reached.add(other);
      for (const [node, origin] of nodes)
        if (isAwaited) states[node] = nodes.length > other.count ? 'running' : healthyStateOf(origin);
        else states[node] ??= 'started';
    }
  return states;
}

export function withLifecycle<Draft extends RedisDraft | SentinelDraft>(
  draft: Draft,
  origins: Origins,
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
  const dependsOn = dependenciesOf(service, services, origins);
  const lifecycle: ComposeLifecycle = {
    ...(config !== null && isLost(config) && { losesConfig: 'with-container' }),
    ...(config !== null && isOverwrittenByJob(container, config) && { losesConfig: 'to-job' }),
    ...(node.kind === 'redis' && isLost(dataPathOf(origin, node.config)) && { losesData: true }),
    ...(anonymousVolumes.length > 0 && { anonymousVolumes }),
    ...(Object.keys(dependsOn).length > 0 && { dependsOn }),
    ...(container.placement.isRestarted && { isRestarted: true }),
    ...(server.sent?.isOwn === false && { isSetUpByJob: true }),
  };
  return Object.keys(lifecycle).length === 0 ? draft : { ...draft, node: { ...node, lifecycle } };
}
