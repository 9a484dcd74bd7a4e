/** Finds a snapshot or AOF that is itself a mount, in a Compose container or a pod. */
import { posix } from 'node:path';
import { addNotChecked } from '../../domain/deployment/coverage.ts';
import type { RedisNode } from '../../domain/deployment/deployment.ts';
import type { VolumeMount } from '../../domain/deployment/platforms/containerSetup.ts';
import type { Problems } from '../../util/parsing/problems.ts';

/** Redis replaces these files by a rename, which the kernel refuses for a mount point. */
export function reportMountedDataFile(
  { name, config }: Pick<RedisNode, 'name' | 'config'>,
  dataFolder: string,
  mounts: readonly Pick<VolumeMount, 'target' | 'at'>[],
  problems: Problems,
): void {
  const { dbfilename = 'dump.rdb', appendfilename = 'appendonly.aof' } = config.unmodelled;
  const names = [dbfilename, ...(config.appendonly ? [appendfilename] : [])];
  const paths = names.map((each) => posix.join(dataFolder, each));
  const mount = mounts.find(({ target }) => paths.includes(target));
  if (mount !== undefined)
    addNotChecked(
      problems,
      mount.at,
      'mounted-data-file',
      `${mount.target} of ${name} is itself a mount, which Redis cannot replace, so saves and full resyncs may fail`,
    );
}
