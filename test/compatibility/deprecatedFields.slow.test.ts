import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { checkRun, defineProperty, observeSentinels, observeServers } from '../../properties/index.ts';
import { copyState } from '../../src/engine/copyState.ts';
import { createQueue, dequeue, enqueue } from '../../src/engine/eventQueue.ts';
import { prepare } from '../../src/load/prepare.ts';
import { runningRedis } from '../../src/simulation/run/nodeRoles.ts';
import { ask, serve, smallCluster } from '../addons/applications/serve/servedTestCluster.ts';
import { composeProject } from '../platforms/runtime/clusters.ts';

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

test('records note changed settings, refusals, link timeouts and failed lookups', () => {
  const scenario = `deployment: .
duration: 25s
clients: [{ name: app, connect: r1, write: 100ms }]
timeline:
  - { at: 1s, command: [r1, CONFIG, SET, repl-timeout, "2"] }
  - { at: 2s, pause: r3 }
  - { at: 8s, command: [r1, CONFIG, SET, maxclients, "1"] }
  - { at: 9s, command: [r1, PING] }
  - { at: 12s, kill: r1 }`;
  const seen = [];
  const property = defineProperty({
    name: 'records',
    check(scope) {
      let [master, sentinel] = [];
      observeServers(scope).onWrite('accepted', (server) => {
        master ??= server;
      });
      observeSentinels(scope).always((view) => {
        sentinel ??= view.sentinel;
      });
      for (const atMs of [900, 7000, 11_000, 24_000])
        scope.at(atMs, () =>
          seen.push([
            master.hasChangedSettings,
            master.linkLimitMs > 2000,
            master.refusedMs > 8000,
            sentinel.hasFailedLookup,
          ]),
        );
    },
  });
  checkRun(prepare(join(composeProject({}, { 's.yaml': scenario }), 's.yaml')), 1, [property]);
  expect(seen).toEqual([
    [false, false, false, false],
    [true, true, false, false],
    [true, true, true, false],
    [true, true, true, true],
  ]);
});
