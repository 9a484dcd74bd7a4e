import { expect, test } from 'vitest';
import { loadDeployment } from '../../../src/input/load/loadDeployment.ts';
import { diagnosticsOf } from '../../support/workspace.ts';

function downAfter(value: string): number {
  const change = [{ name: 'down-after-milliseconds', value }];
  return loadDeployment('examples/redis-ha', { change }).sentinels[0]!.config.masters[0]!.downAfterMs;
}

test('a time may be written with its unit, where Sentinel would read 2s as 2 ms', () => {
  expect([downAfter('2000'), downAfter('2s'), downAfter('1.5s')]).toEqual([2000, 2000, 1500]);
  expect(diagnosticsOf(() => downAfter('2sec'))).toMatchObject([{ message: 'this is no time' }]);
});

test('the beginning of a name is enough to be told all of it', () => {
  const change = [{ name: 'down-after', value: '2s' }];
  const [refused] = diagnosticsOf(() => loadDeployment('examples/redis-ha', { change }));
  expect(refused!.hint).toBe('did you mean down-after-milliseconds?');
});
