import { expect, test } from 'vitest';
import { loadDeployment } from '../../src/load/loadDeployment.ts';
import { diagnosticsOf } from '../support/inputFiles.ts';

function downAfter(value: string): number {
  const change = [{ name: 'down-after-milliseconds', value }];
  return loadDeployment('examples/redis-ha', { change }).sentinels[0]!.config.masters[0]!.downAfterMs;
}

test('--change accepts a duration with a unit, although Sentinel would read 2s as 2 ms', () => {
  expect([downAfter('2000'), downAfter('2 seconds'), downAfter('1.5s')]).toEqual([2000, 2000, 1500]);
  expect(diagnosticsOf(() => downAfter('2x'))).toMatchObject([{ message: 'the value is not a duration' }]);
});

test('a prefix of a setting name gets the full name as a suggestion', () => {
  const change = [{ name: 'down-after', value: '2s' }];
  const [error] = diagnosticsOf(() => loadDeployment('examples/redis-ha', { change }));
  expect(error!.hint).toBe('did you mean down-after-milliseconds?');
});
