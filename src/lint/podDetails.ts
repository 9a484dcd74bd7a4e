/** What lint rules need to know of the pod that a node runs in. */

import { posix } from 'node:path';
import { listensOn } from '../../models/tls.ts';
import type { RedisDraft, SentinelDraft } from '../domain/deployment/deploymentDraft.ts';
import type {
  ContainerDefinition,
  Volume,
  VolumeMount,
} from '../domain/deployment/platforms/containerSetup.ts';
import type { Pod, PodContainer, Workload } from '../domain/deployment/platforms/kubernetes.ts';
import { parseServerCommandLine } from '../platforms/containers/serverCommandLine.ts';
import type { LintContext } from './lintContext.ts';

export interface PodDetails {
  readonly workload: Workload;
  readonly pod: Pod;
  readonly container: ContainerDefinition;
  readonly checks: PodContainer;
}

/** Undefined if the node does not run in a pod. */
export function podOf({ draft }: LintContext, { node }: RedisDraft | SentinelDraft): PodDetails | undefined {
  const container = draft.containerSetup?.containers.find(({ nodes }) => nodes.includes(node.name));
  for (const workload of draft.kubernetes?.workloads ?? []) {
    for (const pod of workload.pods) {
      const checks = pod.containers.find((each) => each.container === container?.name);
      if (checks !== undefined) return { workload, pod, container: container!, checks };
    }
  }
  return undefined;
}

export interface PodStorage {
  readonly path: string;
  /** `container` is the container's own layer, which a restart discards. */
  readonly kind: Volume['kind'] | 'container';
  readonly mount: VolumeMount | undefined;
}

/** `pathIn` gets the server's working folder and its configuration file. */
function storageOf(
  context: LintContext,
  draft: RedisDraft | SentinelDraft,
  pathIn: (folder: string, configPath: string | null) => string,
): PodStorage | undefined {
  const container = podOf(context, draft)?.container;
  const call = container?.firstStart?.calls.find(({ node }) => node === draft.node.name);
  if (container === undefined || call === undefined) return undefined;
  const path = pathIn(call.folder, parseServerCommandLine(call.words, container.at).configPath);
  const mount = container.mounts
    .filter(({ target }) => `${path}/`.startsWith(`${target}/`))
    .sort((a, b) => a.target.length - b.target.length)
    .at(-1);
  const volume = context.draft.containerSetup!.volumes.find(({ name }) => name === mount?.volume);
  return { path, kind: volume?.kind ?? 'container', mount };
}

export function podDataFolder(context: LintContext, server: RedisDraft): PodStorage | undefined {
  return storageOf(context, server, (folder) =>
    posix.resolve(folder, server.node.config.unmodelled.dir ?? ''),
  );
}

export function podConfigFile(
  context: LintContext,
  draft: RedisDraft | SentinelDraft,
): PodStorage | undefined {
  return storageOf(context, draft, (folder, configPath) => posix.resolve(folder, configPath ?? ''));
}

/** Whether a NodePort or LoadBalancer Service leads to the node's port. */
export function isExposedByService(context: LintContext, draft: RedisDraft | SentinelDraft): boolean {
  const name = podOf(context, draft)?.pod.name ?? '';
  return context.draft.kubernetes!.services.some(
    ({ isExposed, pods, ports }) =>
      isExposed &&
      pods.includes(name) &&
      ports.some(({ targetPort }) => listensOn(draft.node.config, targetPort)),
  );
}
