/** Reads Kubernetes manifests: finds the workloads that run Redis, starts their pods, and returns the nodes. */
import type { PodNetwork } from '../../containers/podNetwork.ts';
import type { DeploymentDraft } from '../../domain/deployment/deploymentDraft.ts';
import type { LoadOptions } from '../../domain/deployment/loadOptions.ts';
import { type Problems, throwIfErrors } from '../../util/parsing/problems.ts';
import { assembleDraft } from './assemble.ts';
import { roleOf } from './containerRoles.ts';
import { type SimulatedContainer, startPods } from './firstStart.ts';
import type { ManifestFile } from './manifestFiles.ts';
import { type KubernetesObject, type Manifests, parseManifests } from './objects.ts';
import { readContainers } from './podContainers.ts';
import { type PlannedPod, planPods } from './pods.ts';
import { readServices } from './services.ts';

function networkOf(pods: readonly PlannedPod[], manifests: Manifests, problems: Problems): PodNetwork {
  return {
    clusterDomain: manifests.clusterDomain,
    services: readServices(manifests, pods, problems),
    pods: new Map(pods.map(({ name, address, label }) => [name, { address, label }])),
  };
}

function simulatedContainers(
  pods: readonly PlannedPod[],
  network: PodNetwork,
  manifests: Manifests,
): readonly SimulatedContainer[] {
  return pods
    .flatMap((pod) => readContainers(pod, network.services, manifests))
    .map((container) => ({ ...container, role: roleOf(container, network) }))
    .filter(({ role }) => role !== 'unrelated');
}

function findWorkloads(manifests: Manifests): readonly KubernetesObject[] {
  return manifests.objects.filter((object) => {
    if (object.kind !== 'StatefulSet' && object.kind !== 'Deployment') return false;
    const pods = planPods([object], []).slice(0, 1);
    const containers = simulatedContainers(pods, networkOf(pods, manifests, []), manifests);
    return containers.some(({ role }) => role === 'server' || role === 'unknown-server' || role === 'proxy');
  });
}

export function readManifests(
  path: string,
  files: readonly ManifestFile[],
  _options: LoadOptions,
): DeploymentDraft {
  const problems: Problems = [];
  const manifests = parseManifests(files, undefined, problems);
  throwIfErrors(problems);
  const pods = planPods(findWorkloads(manifests), problems);
  const network = networkOf(pods, manifests, problems);
  const started = startPods(simulatedContainers(pods, network, manifests), network, manifests, new Set());
  return assembleDraft(path, started, network, manifests, problems);
}
