import { expect, test } from 'vitest';
import { loadDeployment } from '../../../src/load/loadDeployment.ts';

test('hosts and its older name machines spread the nodes in the same way', () => {
  const [hosts, machines] = ['hosts', 'machines'].map(
    (name) => loadDeployment('examples/redis-ha', { change: [{ name, value: '2' }] }).boxes,
  );
  expect(hosts!.size).toBe(2);
  expect(hosts).toEqual(machines);
});
