/** Finds the new images that may not load the saved data, where the versions do not settle it. */

import { isEqual } from 'es-toolkit';
import type { RedisNode } from '../../../../../domain/deployment/deployment.ts';
import type { ServerVersion } from '../../../../../domain/deployment/versions/serverVersion.ts';
import {
  isFloating,
  rdbFormatsOf,
  rdbSupportOf,
  seriesOf,
} from '../../../../../domain/deployment/versions/versions.ts';
import { serverImagesOf } from '../../../../../lint/serverImages.ts';
import { followsReleases } from '../../../../../platforms/containers/images/knownImages.ts';
import { changeOf, type RolloutComparison, type Side, type UncheckedChange } from './comparison.ts';

const UNKNOWN_TARGET = 'it is unknown whether the new version loads the RDB format of the old one';

/** A guess may change with the directives, although the program stays. */
const statedVersionOf = ({ server }: RedisNode) => (server?.isGuess ? undefined : server);

const imageOf = (side: Side, { name }: RedisNode) =>
  serverImagesOf(side).find(({ nodes }) => nodes.includes(name));

/** A floating tag that follows the releases is the newest version when it is pulled. Any other may be the first of its major version. */
function whyFormatMayFall(old: RedisNode, next: RedisNode, image: string | undefined): string | null {
  const [before, after] = [statedVersionOf(old), statedVersionOf(next)];
  if (before === undefined || isFloating(before))
    return 'the running version is unknown, so the new one may not load the RDB format of its data';
  if (after === undefined) return UNKNOWN_TARGET;
  const loadsData = (server: ServerVersion): boolean =>
    rdbFormatsOf(server).includes(rdbFormatsOf(before).at(-1)!);
  if (isFloating(after) && image !== undefined && !followsReleases(image))
    return loadsData({ ...after, version: [after.version[0] ?? 0, 0, 0] }) ? null : UNKNOWN_TARGET;
  const isSameSeries = !isFloating(after) && isEqual(seriesOf(before), seriesOf(after));
  const isSimulated = rdbSupportOf(old) !== undefined && rdbSupportOf(next) !== undefined;
  return isSameSeries || isSimulated || loadsData(after) ? null : UNKNOWN_TARGET;
}

export function imageChanges({ old, next }: RolloutComparison): UncheckedChange[] {
  return next.deployment.redis.flatMap((node) => {
    const former = old.deployment.redis.find(({ name }) => name === node.name);
    if (former === undefined) return [];
    const [before, after] = [imageOf(old, former), imageOf(next, node)];
    if (before?.image.name === after?.image.name && isEqual(statedVersionOf(former), statedVersionOf(node)))
      return [];
    return changeOf(
      after ? 'the image' : 'the version',
      whyFormatMayFall(former, node, after?.image.name),
      after?.at ?? node.at,
    );
  });
}
