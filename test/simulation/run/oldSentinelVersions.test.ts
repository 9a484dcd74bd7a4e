import { expect, test } from 'vitest';
import { parseScenario } from '../../../src/load/loadScenario.ts';
import { simulate } from '../../../src/simulation/run/simulate.ts';

const SENTINEL = [
  'sentinel resolve-hostnames yes',
  'sentinel monitor m r1 6379 2',
  'sentinel down-after-milliseconds m 5000',
];
const TEXT = JSON.stringify({
  name: 'old',
  topology: {
    redis: { r1: [], r2: ['replicaof r1 6379'], r3: ['replicaof r1 6379'] },
    sentinels: { s1: SENTINEL, s2: SENTINEL, s3: SENTINEL },
  },
  timeline: [{ at: '0s', kill: 'r1' }],
  duration: '20s',
});

test('Redis 5 sentinels resolve hostnames once at start-up and can fail over', () => {
  const scenario = parseScenario(TEXT, 'old.yaml');
  const { deployment } = scenario;
  const sentinels = deployment.sentinels.map((node) => ({
    ...node,
    server: { product: 'redis', version: [5, 0, 14] } as const,
    config: { ...node.config, resolveHostnames: false },
  }));
  const old = { ...scenario, deployment: { ...deployment, sentinels } };
  const run = simulate({ scenario: old, isDeployment: false, path: '' }, 1).document;
  const events = run.events.map(({ event }) => event);
  expect(events).toContain('+switch-master');
  expect(events).not.toContain('fatal-config');
});
