/**
 * Parses redis-py's `retry` argument from Python syntax, such as `Retry(ExponentialBackoff(cap=2, base=0.1),
 * 5)`, and computes its backoff.
 */
import { drawBelow, type RandomStream } from '../../../random.ts';
import type { Option } from '../options.ts';

export interface Retry {
  readonly retries: number;
  /** The backoff is `baseUs`, doubled for each failure, up to `capUs`. */
  readonly baseUs: number;
  readonly capUs: number;
  /** The fraction of the backoff that is random. */
  readonly jitter: number;
}

const BACKOFFS: Readonly<Record<string, { readonly takes: readonly string[]; readonly jitter: number }>> = {
  NoBackoff: { takes: [], jitter: 0 },
  ConstantBackoff: { takes: ['backoff'], jitter: 0 },
  ExponentialBackoff: { takes: ['cap', 'base'], jitter: 0 },
  EqualJitterBackoff: { takes: ['cap', 'base'], jitter: 0.5 },
  FullJitterBackoff: { takes: ['cap', 'base'], jitter: 1 },
};

const CALL = /^Retry\((?:backoff=)?(\w+Backoff)\(([^()]*)\),(?:retries=)?(-?\d+)\)$/;

export const NO_RETRY: Retry = { retries: 0, baseUs: 0, capUs: 0, jitter: 0 };

export const retry: Option<Retry> = {
  fallback: { ...NO_RETRY, retries: 1 },
  expected: `'Retry(backoff, retries)' in quotes, with one of ${Object.entries(BACKOFFS)
    .map(([name, { takes }]) => `${name}(${takes.join(', ')})`)
    .join(', ')}`,
  read(input) {
    const [, name = '', inner = '', count] = CALL.exec(String(input).replaceAll(/\s/g, '')) ?? [];
    const given = inner.split(',').filter((text) => text !== '');
    const backoff = BACKOFFS[name];
    if (backoff?.takes.length !== given.length) return null;
    const [capUs = 0, baseUs = capUs] = backoff.takes.map((keyword, index) => {
      const named = given.find((text) => text.startsWith(`${keyword}=`))?.slice(keyword.length + 1);
      return Math.round(1_000_000 * Number(named ?? given[index]));
    });
    if (!(capUs >= 0 && baseUs >= 0)) return null;
    const retries = Number(count) < 0 ? Number.POSITIVE_INFINITY : Number(count);
    return { value: { retries, baseUs, capUs, jitter: backoff.jitter } };
  },
};

export function backoffUs({ baseUs, capUs, jitter }: Retry, failures: number, rng: RandomStream): number {
  if (baseUs === 0) return 0;
  const maxUs = Math.min(capUs, baseUs * 2 ** failures);
  return maxUs - drawBelow(rng, Math.floor(maxUs * jitter) + 1);
}
