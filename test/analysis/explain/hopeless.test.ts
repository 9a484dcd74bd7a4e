/** Where nobody ever takes over, the reason is told, and what is advised helps. */
import { describe, expect, it } from 'vitest';
import { explainRun, whyNoFailover } from '../../../src/analysis/explain/explain.ts';
import { simulate } from '../../../src/simulation/run/simulate.ts';
import { HOPELESS, type Setting, scenario } from './scenarios.ts';

const SEEDS = [1, 2, 3, 4, 5];

const masterDies = (setting: Setting) =>
  scenario([{ at: '0s', kill: setting.watched ?? 'r1' }], { durationS: 40, ...setting });

function takeovers(setting: Setting): number {
  const prepared = masterDies(setting);
  const documents = SEEDS.map((seed) => simulate(prepared, seed).document);
  return documents.filter(({ failovers }) => failovers.some(({ promotedAt }) => promotedAt !== null)).length;
}

it('quorum 1, and Sentinels that look where nobody is: they wait for another attempt, and that is not the reason', () => {
  const reasons = whyNoFailover(explainRun(masterDies({ host: '127.0.0.1', quorum: 1 }), 1));
  expect(reasons.map(({ lasting }) => lasting?.why).join()).toContain('look for it at 127.0.0.1:6379');
});

describe.each(Object.entries(HOPELESS))('%s', (_, [setting, mended, words]) => {
  it('nobody takes over with any seed, and the same reason is given', () => {
    expect(takeovers(setting)).toBe(0);
    for (const seed of SEEDS) {
      const reasons = whyNoFailover(explainRun(masterDies(setting), seed)).map(({ lasting }) => lasting?.why);
      expect(reasons.join()).toContain(words);
    }
  });

  it('a replica takes over after what is advised', () => {
    expect(takeovers(mended)).toBe(SEEDS.length);
  });
});
