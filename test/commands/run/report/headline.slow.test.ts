/** Tests the verdict of a run report. */
import { expect, it } from 'vitest';
import { explainRun, whyNoFailover } from '../../../../src/explain/explain.ts';
import { failoverTestScenario } from '../../../../src/simulation/run/failoverTest.ts';
import { simulate } from '../../../../src/simulation/run/simulate.ts';
import { type ClusterSetting, scenario } from '../../../explain/explainScenarios.ts';
import { reportText } from './reportText.ts';

/** The verdict and its details that `sentinelsim run` prints for a deployment with these settings. */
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
  return text.split('\n\n  Write downtime')[0]!.replaceAll(/\n+ +/g, ' ');
}

it('1 master, 2 replicas, 3 sentinels: names the promoted replica and the failover time', () => {
  expect(headline({})).toMatch(
    /^PASS {2}Failover in 6\.\d s: r1 crashed and r[23] was promoted\.\s+Only 1 fault was tried/,
  );
});

it('1 sentinel with quorum 2: reports that no failover happens, with the reason, location and fix', () => {
  expect(headline({ sentinels: 1 })).toMatch(
    /^FAIL {2}No failover is possible when r1 crashes: the quorum is 2, but only one Sentinel monitors mymaster\. Fix \(explained\.yaml:\d+\): Run three Sentinels on three separate hosts, with quorum 2\.$/,
  );
});

it('1 replica, min-replicas-to-write 1 (R-MINREP-3): reports that the new master refuses writes until the old one returns', () => {
  const lines = ['min-replicas-to-write 1'];
  expect(headline({ replicas: 1, redis: { r1: lines, r2: lines } })).toMatch(
    /^FAIL {2}Failover in 6\.\d s from r1 to r2, but 1 of 9 test steps failed\. Writes still fail until r1 is back\./,
  );
});

it('1 replica, no masterauth on the master: reports that the old master cannot rejoin', () => {
  const redis = { r1: ['requirepass secret'], r2: ['requirepass secret', 'masterauth secret'] };
  expect(headline({ replicas: 1, redis, sentinel: ['sentinel auth-pass mymaster secret'] })).toMatch(
    /^FAIL {2}At the end, r1 is not in sync with a master\. Failover in 6\.\d s from r1 to r2, but 1 of 8 test steps failed\. After its restart, r1 cannot replicate from r2: authentication fails \(masterauth\)\./,
  );
});

it('2 masters, the second with quorum 4 of 3 sentinels: the master without a failover comes first', () => {
  const another = ['sentinel monitor other r3 6379 4', 'sentinel down-after-milliseconds other 5000'];
  expect(headline({ redis: { r3: ['replicaof no one'] }, sentinel: another })).toMatch(
    /^FAIL {2}1 of 2 masters failed the failover test\. other: No failover is possible when r3 crashes: r3 has no replica.* Add two replicas.* mymaster: Failover in/,
  );
});
