/** Finds the workloads that run HAProxy in front of Redis, with the files that their init containers wrote. */

import type { DeploymentDraft } from '../../domain/deployment/deploymentDraft.ts';
import type {
  ContainerDefinition,
  ContainerSetup,
} from '../../domain/deployment/platforms/containerSetup.ts';
import type { Kubernetes, Workload } from '../../domain/deployment/platforms/kubernetes.ts';
import type { ProxyFrontend } from '../../domain/deployment/platforms/proxy.ts';
import { FileError, readFile } from '../../platforms/containers/containerFiles.ts';
import { FileStores } from '../../platforms/runtime/fileStores.ts';
import type { Position } from '../../util/parsing/diagnostic.ts';
import { readProxies, runsHaproxy } from '../haproxy/readProxies.ts';
import { findManifests } from './manifestFiles.ts';

function haproxyContainersOf({ pods }: Workload, { containers }: ContainerSetup): ContainerDefinition[] {
  const names = pods.flatMap((pod) => pod.containers.map(({ container }) => container));
  return containers.filter(({ name, image, command }) => names.includes(name) && runsHaproxy(image, command));
}

/** Applications use a Service that selects the pods, preferably one with a cluster IP. */
function endpointOf(
  pod: string,
  port: number,
  { services, clusterDomain }: Kubernetes,
): ProxyFrontend['endpoint'] {
  const candidates = services
    .filter(({ pods }) => pods.includes(pod))
    .flatMap((service) =>
      service.ports.filter(({ targetPort }) => targetPort === port).map((each) => ({ service, each })),
    );
  const found = candidates.find(({ service }) => service.clusterIp !== null) ?? candidates[0];
  if (found === undefined) return { host: pod, port };
  const { name, namespace, clusterIp } = found.service;
  return {
    host: `${name}.${namespace}.svc.${clusterDomain}`,
    port: clusterIp === null ? port : found.each.port,
  };
}

/** A line is found in the manifest of its ConfigMap, unless a script has written it. */
function linePositions(
  text: string,
  fallback: Position,
  { file }: DeploymentDraft,
): (line: number) => Position {
  const lines = text
    .trimEnd()
    .split('\n')
    .map((each) => each.trim());
  for (const manifest of [...findManifests(fallback.file), ...findManifests(file)]) {
    const written = manifest.text.split('\n');
    const start = written.findIndex((_, first) =>
      lines.every((each, index) => written[first + index]?.trim() === each),
    );
    if (start >= 0) return (line) => ({ file: manifest.file, line: start + line, column: 1 });
  }
  return () => fallback;
}

function proxiesOf(
  workload: Workload,
  containers: readonly ContainerDefinition[],
  draft: DeploymentDraft,
): ProxyFrontend[] {
  const [first] = containers;
  if (first === undefined) return [];
  const files = new FileStores(draft).filesOf(first);
  const hasServer = (pod: string) =>
    [...draft.redis, ...draft.sentinels].some(({ node }) => node.name === pod);
  return readProxies(
    {
      name: hasServer(first.machine) ? `${workload.name}-haproxy` : workload.name,
      at: first.at,
      instances: containers.map(({ machine }) => ({
        name: hasServer(machine) ? `${machine}-haproxy` : machine,
        machine,
      })),
      image: first.image,
      command: first.command,
      environment: first.environment,
      endpointOf: (port) => endpointOf(first.machine, port, draft.kubernetes!),
      readFile(path) {
        try {
          const { text } = readFile(files, path);
          return { text, positionOf: linePositions(text, first.at, draft) };
        } catch (error) {
          if (error instanceof FileError) return null;
          throw error;
        }
      },
    },
    draft,
  );
}

/** Adds the proxies, and makes their processes the nodes of their containers. */
export function withHaproxyWorkloads(draft: DeploymentDraft): DeploymentDraft {
  const setup = draft.containerSetup!;
  const found = draft.kubernetes!.workloads.map((workload) => {
    const containers = haproxyContainersOf(workload, setup);
    return { containers, proxies: proxiesOf(workload, containers, draft) };
  });
  const containers = setup.containers.map((container) => {
    const instances =
      found
        .find((each) => each.containers.includes(container))
        ?.proxies.flatMap((proxy) => proxy.instances) ?? [];
    const nodes = instances.filter(({ machine }) => machine === container.machine).map(({ name }) => name);
    // A restart reads the same configuration, so the command needs no arguments.
    return nodes.length === 0 ? container : { ...container, nodes, command: ['haproxy'] };
  });
  return {
    ...draft,
    proxies: found.flatMap(({ proxies }) => proxies),
    containerSetup: { ...setup, containers },
  };
}
