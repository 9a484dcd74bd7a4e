import { expect, test } from 'vitest';
import { CaseSampler } from '../../../src/experiment/runner/caseSampler.ts';
import { prepare } from '../../../src/load/prepare.ts';
import { listSingleFaults } from '../../../src/simulation/faults/faultList.ts';

const { deployment } = prepare('examples/basic').scenario;
const HARMLESS = { isNearLimit: false, promoted: [], downtimeMs: 0, hasLostWrites: false };
const failover = (to, downtimeMs = 6000) => ({ promoted: [to], downtimeMs });
const BOTH = [failover('redis-2'), failover('redis-3')];

test.each([
  ['no earlier run', 'redis-2', [], {}, true],
  ['a harmless run', 'redis-2', [{}], {}, false],
  ['a harmless run, in a corner', 'redis-2', [{}], { corner: {} }, true],
  ['downtime', 'redis-2', [{ downtimeMs: 900 }], {}, true],
  ['a failed check', 'redis-2', [{ isNearLimit: true }], {}, true],
  ['like failovers to both replicas', 'redis-1', BOTH, {}, false],
  ['like failovers, as a short fault', 'redis-1', BOTH, { shortMs: 2000 }, true],
  ['like failovers, one of them in the same round', 'redis-1', BOTH, { round: 1 }, true],
  ['failovers to one replica', 'redis-1', [BOTH[0], BOTH[0]], {}, true],
  ['unlike downtimes', 'redis-1', [BOTH[0], failover('redis-3', 9000)], {}, true],
  ['lost writes in one run', 'redis-1', [BOTH[0], { ...BOTH[1], hasLostWrites: true }], {}, true],
])('whether a crash is repeated after %s (%s)', (_, node, outcomes, next, isNeeded) => {
  const fault = listSingleFaults(deployment, 0).find(({ kind, name }) => kind === 'crash' && name === node);
  const caseOf = (round) => ({ ...fault, master: 'redis-1', shortMs: null, corner: null, round });
  const sampler = new CaseSampler(deployment);
  for (const [round, outcome] of outcomes.entries()) sampler.add(caseOf(round), { ...HARMLESS, ...outcome });
  expect(sampler.isNeeded({ ...caseOf(outcomes.length), ...next })).toBe(isNeeded);
});
