/** Brings a Compose project up again after a clean-up, as a reader does before going on with a document. */
import { namesOutOfSync } from '../../../../simulation/run/clusterStartup.ts';
import type { DockerHost } from '../dockerHost.ts';
import { inDependencyOrder } from './startOrder.ts';

const SYNC_TIMEOUT_MS = 60_000;
/** Sentinels find the replicas and each other within one INFO period of 10 s and one hello period of 2 s. */
const DISCOVERY_US = 12_000_000;

/**
 * If the project's containers are all removed, or with `isStopEnough` all stopped, starts them with their
 * original roles and waits until the cluster is in order. Data in volumes stays. Returns whether it did so.
 */
export function restartProject(host: DockerHost, isStopEnough = false): boolean {
  const { runtime } = host;
  const own = runtime.containers.filter((container) => !host.isRunByHand(container));
  if (
    runtime.project === null ||
    own.some((container) => (isStopEnough ? container.state.isRunning : !container.state.isRemoved))
  )
    return false;
  const { cluster } = runtime.simulation;
  const active = own.filter(({ service }) => host.isActive(service));
  const nodes = active.flatMap((container) => container.nodes);
  const sentinels = runtime.deployment.sentinels.map(({ name }) => name);
  for (const container of active) runtime.revertConfig(container);
  // One by one, because the files may rely on the addresses of that order.
  for (const container of inDependencyOrder(active).flat())
    if (!container.nodes.every((node) => sentinels.includes(node))) runtime.start([container]);
  const isInSync = () => !namesOutOfSync(cluster).some((node) => nodes.includes(node));
  runtime.advanceUntil(isInSync, SYNC_TIMEOUT_MS);
  runtime.start(active);
  runtime.advance(DISCOVERY_US);
  return true;
}
