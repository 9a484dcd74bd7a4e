import { expect, onTestFinished, test } from 'vitest';
import { copyState } from '../../src/engine/copyState.ts';
import { createQueue, dequeue, enqueue } from '../../src/engine/eventQueue.ts';
import { runningRedis } from '../../src/simulation/run/nodeRoles.ts';
import { ask, serve, smallCluster } from '../commands/serve/servedTestCluster.ts';

test('`events` of a queue and of its copy lists the pending events, the next one last', () => {
  const queue = createQueue();
  for (const atUs of [5, 9, 1, 7]) enqueue(queue, atUs, 1, 'deliver', 0, 0, null, null);
  const copy = copyState(queue);
  dequeue(queue);
  expect(queue.events.map(({ atUs }) => atUs)).toEqual([9, 7, 5]);
  expect(copy.events.map(({ atUs }) => atUs)).toEqual([9, 7, 5, 1]);
});

test('sets and sorted sets have `fields`, however they were made', async () => {
  const { cluster, ports } = await serve(smallCluster());
  onTestFinished(() => cluster.close());
  await ask(ports.m, 'SADD s a', 'SUNIONSTORE s2 s', 'COPY s s3');
  await ask(ports.m, 'ZADD z 1.5 a', 'ZUNIONSTORE z2 1 z', 'COPY z z3');
  const { map } = runningRedis(cluster.simulation.cluster)[0].state.keyspace;
  for (const values of [map, copyState(map)])
    expect([...values.values()].map(({ fields }) => fields.get('a'))).toEqual([
      '',
      '',
      '',
      '1.5',
      '1.5',
      '1.5',
    ]);
});
