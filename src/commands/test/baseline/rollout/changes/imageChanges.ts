/** Finds the new images that may not load the saved data, where the versions do not settle it. */

import { isEqual } from 'es-toolkit';
import type { RedisNode } from '../../../../../domain/deployment/deployment.ts';
import { isFloating, rdbSupportOf, seriesOf } from '../../../../../domain/deployment/versions/versions.ts';
import { serverImagesOf } from '../../../../../lint/serverImages.ts';
import { changeOf, type RolloutComparison, type Side, type UncheckedChange } from './comparison.ts';

/** A guess may change with the directives, although the program stays. */
const statedVersionOf = ({ server }: RedisNode) => (server?.isGuess ? undefined : server);

const imageOf = (side: Side, { name }: RedisNode) =>
  serverImagesOf(side).find(({ nodes }) => nodes.includes(name));

/** A floating tag is the newest version when it is pulled, so it lowers no format. */
function whyFormatMayFall(old: RedisNode, next: RedisNode): string | null {
  const [before, after] = [statedVersionOf(old), statedVersionOf(next)];
  if (before === undefined || isFloating(before))
    return 'the running version is unknown, so the new one may not load the RDB format of its data';
  if (after !== undefined && !isFloating(after) && isEqual(seriesOf(before), seriesOf(after))) return null;
  if (after !== undefined && rdbSupportOf(old) !== undefined && rdbSupportOf(next) !== undefined) return null;
  return 'it is unknown whether the new version loads the RDB format of the old one';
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
      whyFormatMayFall(former, node),
      after?.at ?? node.at,
    );
  });
}
