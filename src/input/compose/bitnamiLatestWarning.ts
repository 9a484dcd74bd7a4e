/** Warns of Sentinels that use the unpinned Bitnami image and will no longer start after the next pull. */

import { isYes } from '../../platforms/containers/images/bitnami/environment.ts';
import { isSentinelSetUp } from '../../platforms/containers/images/bitnami/sentinelSetup.ts';
import { addWarning, type Problems } from '../../util/parsing/problems.ts';
import { formatList } from '../../util/text/format.ts';
import type { NodeOrigin } from './containerNodes.ts';

/** Matches the unpinned images that still receive updates on Docker Hub. */
const UNPINNED_IMAGE = /^(?:docker\.io\/)?bitnami\/redis-sentinel(?::latest)?$/;

/**
 * From 8.10 on, the image's setup exits unless the Sentinel has its own password or `ALLOW_EMPTY_PASSWORD` is set.
 */
export function warnOfUnpinnedImages(origins: ReadonlyMap<string, NodeOrigin>, problems: Problems): void {
  const affected = [...origins].filter(([, { image, instance, server }]) => {
    if (!UNPINNED_IMAGE.test(image.name) || !isSentinelSetUp(server.files)) return false;
    const { environment } = instance.service;
    const hasPassword = ['', '_FILE'].some(
      (suffix) => (environment.get(`REDIS_SENTINEL_PASSWORD${suffix}`) ?? '') !== '',
    );
    return !hasPassword && !isYes(environment.get('ALLOW_EMPTY_PASSWORD') ?? '');
  });
  const [first] = affected;
  if (first === undefined) return;
  const names = formatList(affected.map(([name]) => name));
  const text = `${names} will not start after the next image pull. Since 8.10, the image exits if REDIS_SENTINEL_PASSWORD is not set`;
  addWarning(problems, first[1].instance.service.at, text, {
    shown: first[1].image.name,
    hint: 'set the same REDIS_SENTINEL_PASSWORD on all Sentinels, or set ALLOW_EMPTY_PASSWORD=yes',
    rule: 'does-not-start',
  });
}
