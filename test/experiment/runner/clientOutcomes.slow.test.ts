import { expect, test } from 'vitest';
import { measureClientOutcomes } from '../../../src/experiment/runner/clientOutcomes.ts';
import { scenarioOf } from '../../conformance/recordings.ts';

test('StackExchange.Redis is observed until it has left a paused master, and again when that returns', () => {
  const scenario = scenarioOf('stackexchange-redis-freeze');
  const setup = { scenario, master: 'r1', servers: ['r1', 'r2', 'r3'], seed: 1, promptMs: 16_000 };
  const clients = scenario.clients.map((client) => ({ client, dropsIfSlow: false }));
  const { hang } = measureClientOutcomes(setup, clients, 61_000);
  expect(hang.get('stackexchange-redis')!.waitMs).toBeGreaterThan(20_000);
  expect(hang.get('stackexchange-redis-advised')!.waitMs).toBeLessThan(10_000);
  expect(hang.get('stackexchange-redis-advised')!.lost).toBeGreaterThan(50);
});
