/** Tests the headline of a run report. */
import { expect, it } from 'vitest';
import { explainRun, whyNoFailover } from '../../../src/analysis/explain/explain.ts';
import { failoverTestScenario } from '../../../src/simulation/run/failoverTest.ts';
import { simulate } from '../../../src/simulation/run/simulate.ts';
import { reportText } from '../../../src/ui/report/run/runReport.ts';
import { type ClusterSetting, scenario } from '../../analysis/explain/explainScenarios.ts';

/** The first paragraph that `sentinelsim run` prints for a deployment with these settings. */
function headline(setting: ClusterSetting): string {
  const { deployment } = scenario([], setting).scenario;
  const prepared = { scenario: failoverTestScenario(deployment), isDeployment: true, path: '' };
  const { document, tests } = simulate(prepared, 1);
  const noFailover = whyNoFailover(explainRun(prepared, 1));
  const text = reportText(
    document,
    { deployment, tests, noFailover, replay: '', speed: '' },
    { colour: false },
  );
  return text.split('\n\n')[0]!.replaceAll('\n', ' ');
}

it('1 master, 2 replicas, 3 sentinels: names the promoted replica and the failover time', () => {
  expect(headline({})).toMatch(/^When r1 dies, r[23] takes over after 6\.\d s\.$/);
});

it('1 sentinel with quorum 2: reports that no failover happens, with the reason, location and fix', () => {
  expect(headline({ sentinels: 1 })).toMatch(
    /^Nobody takes over when r1 dies: quorum 2 needs two Sentinels, and there is one \(explained\.yaml:\d+\)\. Write quorum 1, or run three\.( \d+ acknowledged writes are lost\.)?$/,
  );
});

it('1 replica, min-replicas-to-write 1 (R-MINREP-3): reports that the new master refuses writes until the old one returns', () => {
  const lines = ['min-replicas-to-write 1'];
  expect(headline({ replicas: 1, redis: { r1: lines, r2: lines } })).toMatch(
    /^When r1 dies, r2 takes over after 6\.\d s\. But nobody can write until r1 is back\./,
  );
});

it('1 replica, no masterauth on the master: reports that the old master cannot rejoin', () => {
  const redis = { r1: ['requirepass secret'], r2: ['requirepass secret', 'masterauth secret'] };
  expect(headline({ replicas: 1, redis, sentinel: ['sentinel auth-pass mymaster secret'] })).toMatch(
    /^When r1 dies, r2 takes over after 6\.\d s\. But r1 cannot follow it when it is back: its login is refused \(masterauth\)\./,
  );
});

it('2 masters, the second with quorum 4 of 3 sentinels: the master without a failover comes first', () => {
  const another = ['sentinel monitor other r3 6379 4', 'sentinel down-after-milliseconds other 5000'];
  expect(headline({ redis: { r3: ['replicaof no one'] }, sentinel: another })).toMatch(
    /^Nobody takes over when r3 dies: no other server has its data .* with replicaof r3, and four Sentinels/,
  );
});
