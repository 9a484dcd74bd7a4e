/**
 * For each configuration that prevents every failover, checks that explain gives the reason and that the
 * suggested fix works.
 */
import { describe, expect, it } from 'vitest';
import { explainRun, whyNoFailover } from '../../src/explain/explain.ts';
import { simulate } from '../../src/simulation/run/simulate.ts';
import { type ClusterSetting, PERMANENT_BLOCKER_CASES, scenario } from './explainScenarios.ts';

const SEEDS = [1, 2, 3, 4, 5];

const masterCrashScenario = (setting: ClusterSetting) =>
  scenario([{ at: '0s', kill: setting.monitoredNode ?? 'r1' }], { durationS: 40, ...setting });

function countRunsWithFailover(setting: ClusterSetting): number {
  const prepared = masterCrashScenario(setting);
  const documents = SEEDS.map((seed) => simulate(prepared, seed).document);
  return documents.filter(({ failovers }) => failovers.some(({ promotedAt }) => promotedAt !== null)).length;
}

it('with quorum 1 and a wrong master address, reports the address and not the retry delay', () => {
  const reasons = whyNoFailover(explainRun(masterCrashScenario({ host: '127.0.0.1', quorum: 1 }), 1));
  expect(reasons.map(({ lasting }) => lasting?.why).join()).toContain('port 6379 of 127.0.0.1');
});

it('blames no line of the files if the Sentinels lose their state while the master is down', () => {
  const names = ['s1', 's2', 's3'];
  const prepared = scenario([
    { at: '0s', kill: ['r1', ...names] },
    { at: '1s', start: names },
  ]);
  const { deployment } = prepared.scenario;
  const sentinels = deployment.sentinels.map((each) => ({ ...each, configFile: 'not-replaceable' }));
  const stateless = {
    ...prepared,
    scenario: { ...prepared.scenario, deployment: { ...deployment, sentinels } },
  };
  expect(whyNoFailover(explainRun(stateless, 1))).toMatchObject([{ lasting: null }]);
});

describe.each(Object.entries(PERMANENT_BLOCKER_CASES))('%s', (_, [setting, fixedSetting, reasonText]) => {
  it('no failover happens with any seed, and the reason is always the same', () => {
    expect(countRunsWithFailover(setting)).toBe(0);
    for (const seed of SEEDS) {
      const reasons = whyNoFailover(explainRun(masterCrashScenario(setting), seed)).map(
        ({ lasting }) => lasting?.why,
      );
      expect(reasons.join()).toContain(reasonText);
    }
  });

  it('a replica is promoted once the suggested fix is applied', () => {
    expect(countRunsWithFailover(fixedSetting)).toBe(SEEDS.length);
  });
});
