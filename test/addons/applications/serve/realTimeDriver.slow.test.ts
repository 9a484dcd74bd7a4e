import { setTimeout as sleep } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { ServedCluster } from '../../../../src/addons/applications/serve/servedCluster.ts';
import { prepare } from '../../../../src/load/prepare.ts';
import { smallCluster, until } from './servedTestCluster.ts';

test('a speed that no machine keeps is reported once, with the speed reached', async () => {
  const speed = 1e8;
  const cluster = new ServedCluster(prepare(smallCluster()), { seed: 1, speed, port: 0 });
  const reached: number[] = [];
  try {
    await cluster.start((each) => reached.push(each));
    await until(() => reached.length > 0);
    await sleep(200);
  } finally {
    cluster.close();
  }
  expect(reached).toHaveLength(1);
  expect(reached[0]).toBeGreaterThan(0);
  expect(reached[0]).toBeLessThan(speed);
}, 60_000);
