/** Parsing of redis-py's `retry` argument from Python syntax. */
import { expect, test } from 'vitest';
import { backoffUs, retry } from '../../../models/client/libraries/redisPy/retry.ts';
import { createStream } from '../../../models/random.ts';

test.each([
  ['Retry(NoBackoff(), 3)', 3, [0, 0, 0]],
  ['Retry(ConstantBackoff(0.5), -1)', Infinity, [500, 500, 500]],
  ['Retry(ExponentialBackoff(0.5, 0.1), 2)', 2, [200, 400, 500]],
  ['Retry(backoff=ExponentialBackoff(base=0.1, cap=0.5), retries=2)', 2, [200, 400, 500]],
])('%s retries %d times, with backoffs of %j ms', (text, retries, sleepsMs) => {
  const { value } = retry.read(text)!;
  expect(value.retries).toBe(retries);
  expect([1, 2, 3].map((failures) => backoffUs(value, failures, createStream(1, '')) / 1000)).toEqual(
    sleepsMs,
  );
});

test.each(['Retry(ExponentialBackoff(), 3)', 'Retry(MyBackoff(1), 3)', 'Retry(ConstantBackoff(wait), 3)', 3])(
  '%s is rejected',
  (text) => {
    expect(retry.read(text)).toBeNull();
  },
);
