/** What an image wants that is pulled anew, and did not want before. */
import { addWarning, type Problems } from '../../util/parsing/problems.ts';
import { list } from '../../util/text/numbers.ts';
import { isYes } from '../docker/bitnami/variables.ts';
import type { Image } from '../docker/image.ts';
import type { Place } from './placing.ts';

/** Of images without a version, those that Docker Hub still renews. */
const RENEWED = /^(?:docker\.io\/)?bitnami\/redis-sentinel(?::latest)?$/;

/** From 8.10 on such a Sentinel ends without a password of its own, or leave to have none. */
export function warnOfNewerImages(
  origins: ReadonlyMap<string, { readonly image: Image; readonly place: Place }>,
  problems: Problems,
): void {
  const found = [...origins].filter(([, { image, place }]) => {
    const { environment } = place.service;
    const hasOwn = ['', '_FILE'].some(
      (end) => (environment.get(`REDIS_SENTINEL_PASSWORD${end}`) ?? '') !== '',
    );
    return RENEWED.test(image.name) && !hasOwn && !isYes(environment.get('ALLOW_EMPTY_PASSWORD') ?? '');
  });
  const [first] = found;
  if (first === undefined) return;
  const names = list(found.map(([name]) => name));
  const text = `${names} will not start once the image is pulled anew: from 8.10 on it ends without REDIS_SENTINEL_PASSWORD`;
  addWarning(problems, first[1].place.service.at, text, {
    found: first[1].image.name,
    hint: 'ALLOW_EMPTY_PASSWORD=yes, or the same REDIS_SENTINEL_PASSWORD for all Sentinels',
    rule: 'does-not-start',
  });
}
