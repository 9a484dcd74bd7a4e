/** Decides which servers find their data files again after a rollout. */

import { posix } from 'node:path';
import type { RedisNode } from '../../../../domain/deployment/deployment.ts';
import { podOfNode } from '../../../../domain/deployment/platforms/pods.ts';
import { platformOf } from '../../../../domain/scenario/operations.ts';
import { hasPersistence } from '../../../../lint/dataFolders.ts';
import { podDataFolder } from '../../../../lint/podDetails.ts';
import { filesOf } from '../../../../verdict/filesOf.ts';
import {
  composeNodesOf,
  dataFileNameOf,
  dataFileOf,
  findsItsData,
  isRenamedProject,
  storageNamesOf,
} from './composeReplacement.ts';
import type { Version } from './versions.ts';

/** The names of the place where `node` looks for the file of `writer`. Empty if that does not outlast the node. */
function placesOf(version: Version, node: RedisNode, writer: RedisNode, isRenamed: boolean): string[] {
  const { deployment } = version.scenario;
  const container = composeNodesOf(version).get(node.name);
  if (container) return storageNamesOf(container, dataFileOf(container, writer)!, isRenamed);
  const file = dataFileNameOf(node, writer);
  if (platformOf(deployment) !== 'pods') return [posix.join(node.config.unmodelled.dir ?? '', file)];
  const context = filesOf(version);
  const folder = context && podDataFolder(context, { node, places: new Map() });
  if (folder?.kind !== 'persistent') return [];
  const { volume, subPath, target } = folder.mount!;
  const { namespace } = podOfNode(deployment, node.name)!.workload;
  return [posix.join(namespace, volume, subPath, posix.relative(target, folder.path), file)];
}

function isLeftBehind(
  old: Version,
  writer: RedisNode,
  next: Version,
  readers: readonly RedisNode[],
): boolean {
  const isRenamed = isRenamedProject(old, next);
  const [former, container] = [old, next].map((version) => composeNodesOf(version).get(writer.name));
  if (!isRenamed && former && container?.node.kind === 'redis' && findsItsData(former, container))
    return false;
  const before = placesOf(old, writer, writer, isRenamed);
  const after = readers.flatMap((node) => placesOf(next, node, writer, isRenamed));
  // The working folder of a host is unknown, so a relative path may be the same as an absolute one.
  const mayBeSame = (one: string, other: string): boolean =>
    one === other ||
    (posix.isAbsolute(one) !== posix.isAbsolute(other) &&
      (one.endsWith(`/${other}`) || other.endsWith(`/${one}`)));
  return (
    hasPersistence({ node: writer, places: new Map() }) &&
    before.length > 0 &&
    readers.length > 0 &&
    !before.some((one) => after.some((other) => mayBeSame(one, other)))
  );
}

export function serversLosingData(old: Version, next: Version): string[] {
  return old.scenario.deployment.redis.flatMap((node) => {
    const same = next.scenario.deployment.redis.filter(({ name }) => name === node.name);
    return isLeftBehind(old, node, next, same) ? node.name : [];
  });
}

/** A renamed server may take over the files of another. */
export function keepsNoData(old: Version, next: Version): boolean {
  const writers = old.scenario.deployment.redis.filter((node) => hasPersistence({ node, places: new Map() }));
  return (
    writers.length > 0 &&
    writers.every((node) => isLeftBehind(old, node, next, next.scenario.deployment.redis))
  );
}
