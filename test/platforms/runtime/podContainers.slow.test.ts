/** The container runtime below the kubelet: volumes, sidecars, commands and snapshots. */
import { expect, test } from 'vitest';
import type { RedisDisk } from '../../../models/redis/index.ts';
import { logOf } from '../../../src/addons/runbooks/console/nodeLog.ts';
import { loadDeployment } from '../../../src/load/loadDeployment.ts';
import { readFile } from '../../../src/platforms/containers/containerFiles.ts';
import { runtimeOf } from '../../../src/platforms/runtime/containerRuntime.ts';
import { currentMaster, processOf } from '../../../src/simulation/run/nodeRoles.ts';
import { eventsNamed } from '../../support/simulateTimeline.ts';
import { finishedRun, manifests, type PodPlan, simulationOf } from './clusters.ts';

const change = [
  { name: 'pod-start', value: '2s' },
  { name: 'dns-cache', value: '0s' },
];
const load = (plan: PodPlan) => loadDeployment(manifests(plan), { change });

const DEPLOYMENTS = {
  claim: load({
    sidecars: [{ command: ['sh', '-c', 'while true; do redis-cli role | head -n 1; sleep 5; done'] }],
    redis: { livenessProbe: { exec: { command: ['redis-cli', 'ping'] }, periodSeconds: 2 } },
  }),
  emptyDir: load({ data: 'emptyDir' }),
  none: load({
    data: 'none',
    redis: {
      image: 'example.org/team/redis:7.0',
      livenessProbe: { exec: { command: ['/opt/agent/check'] }, periodSeconds: 2 },
    },
  }),
};

test.each([
  ['claim', 'delete-pod', true],
  ['emptyDir', 'crash-container', true],
  ['emptyDir', 'delete-pod', false],
  ['none', 'crash-container', false],
] as const)('data on the volume %s after %s', (data, verb, isKept) => {
  const simulation = simulationOf(DEPLOYMENTS[data], [[1, { do: verb, target: ['cache-2'] }]]);
  const process = processOf(simulation.cluster, 'cache-2');
  while (process.incarnation === 1 && simulation.step());
  expect(process.status).toBe('booting');
  expect((process.disk as RedisDisk).aof !== null).toBe(isKept);
});

test("a failover shows in Sentinel's file, and in the output of a sidecar", () => {
  const simulation = finishedRun(DEPLOYMENTS.claim, [[20, { do: 'kill', target: ['cache-0'] }]]);
  const master = currentMaster(simulation.cluster);
  const { text } = readFile(
    runtimeOf(simulation.cluster.world).filesOf('cache-1/sentinel'),
    '/conf/sentinel.conf',
  );
  expect(text.match(/^sentinel monitor .*/gm)).toEqual([
    `sentinel monitor main ${master}.peers.shop.svc.cluster.local 6379 2`,
  ]);
  expect(text).toMatch(/^sentinel config-epoch main [1-9]/m);
  const lines = logOf(simulation, [`scripts@${master}/sidecar`]);
  expect([lines[0], lines.at(-1)]).toEqual(['slave', 'master']);
});

test('a probe times out on a paused server, so that the container is restarted', () => {
  const run = finishedRun(DEPLOYMENTS.claim, [
    [1, { do: 'pause', target: ['cache-2'], forUs: null }],
  ]).document();
  expect(eventsNamed(run, 'probe-failed').map(({ node }) => node)).toEqual(['cache-2']);
  expect(eventsNamed(run, 'container-restarted')).toHaveLength(1);
});

test('a probe that cannot be simulated passes, and the run says so', () => {
  const run = finishedRun(DEPLOYMENTS.none).document();
  expect(eventsNamed(run, 'container-restarted')).toEqual([]);
  expect(run.unmodelled.join()).toMatch(/probe or hook of cache-0\/redis is not simulated/);
});

test('a fork taken while a script runs continues like the original', () => {
  const simulation = simulationOf(DEPLOYMENTS.emptyDir, [[1, { do: 'delete-pod', target: ['cache-0'] }]]);
  const { world } = simulation.cluster;
  // A fork keeps no logs.
  world.logs = null;
  while (!runtimeOf(world).isRunning('cache-0/init') && simulation.step());
  simulation.runTo(simulation.nowUs + 10_000);
  expect(runtimeOf(world).isRunning('cache-0/init')).toBe(true);
  const fork = world.fork();
  const untilUs = world.nowUs + 20_000_000;
  for (const each of [world, fork]) each.runUntil(untilUs);
  expect(runtimeOf(fork).isRunning('cache-0/redis')).toBe(true);
  expect(fork.state.controllers).toEqual(world.state.controllers);
});
