/** The limits on a server in a pod: those of its container, and of the volume with its data. */
import { posix } from 'node:path';
import type { ServerResources, SizeLimit } from '../../domain/deployment/deployment.ts';
import { field, type ManifestField, textAt } from './fields.ts';
import type { Manifests } from './objects.ts';
import type { PlannedContainer } from './podContainers.ts';
import type { PlannedPod } from './pods.ts';
import { parseMilliQuantity } from './resources.ts';

function lowestOf(...quantities: readonly ManifestField[]): SizeLimit | undefined {
  const limits = quantities.flatMap((node) => {
    const bytes = Math.ceil((parseMilliQuantity(textAt(node) ?? '') ?? 0) / 1000);
    return bytes > 0 ? { bytes, at: node!.at } : [];
  });
  return limits.sort((a, b) => a.bytes - b.bytes)[0];
}

function claimedSize(source: ManifestField, { workload }: PlannedPod, { objects }: Manifests): ManifestField {
  const claimName = textAt(source, 'persistentVolumeClaim', 'claimName');
  const named = objects.find(
    ({ kind, name, namespace }) =>
      kind === 'PersistentVolumeClaim' && name === claimName && namespace === workload.namespace,
  );
  const claim = named?.root ?? field(source, 'ephemeral', 'volumeClaimTemplate') ?? source;
  return field(claim, 'spec', 'resources', 'requests', 'storage');
}

export function serverResourcesOf(
  { yaml, volumes, definition }: PlannedContainer,
  dataPath: string,
  pod: PlannedPod,
  manifests: Manifests,
): ServerResources {
  const [mount] = definition.mounts
    .filter(({ target }) => `${dataPath}/`.startsWith(posix.join(target, '/')))
    .sort((a, b) => b.target.length - a.target.length);
  const data = volumes.find(({ volume }) => volume.name === mount?.volume);
  const limitOn = (owner: ManifestField, resource: string) => field(owner, 'resources', 'limits', resource);
  const sizeLimit = field(data?.source, 'emptyDir', 'sizeLimit');
  const isInMemory = data?.volume.isInMemory;
  const memoryLimit = lowestOf(limitOn(yaml, 'memory'), limitOn(pod.spec, 'memory'));
  const diskLimit = lowestOf(isInMemory ? sizeLimit : claimedSize(data?.source, pod, manifests));
  const isEphemeral = !isInMemory && diskLimit === undefined && data?.volume.kind !== 'persistent';
  const ephemeralLimit = isEphemeral && lowestOf(sizeLimit, limitOn(yaml, 'ephemeral-storage'));
  return {
    ...(memoryLimit && { memoryLimit }),
    ...(diskLimit && { diskLimit }),
    ...(ephemeralLimit && { ephemeralLimit }),
    ...(isInMemory && { dataFolder: 'memory' }),
  };
}
