import { expect, test } from 'vitest';
import { testJunit } from '../../../src/commands/test/report/ciOutputs.ts';
import { prepare } from '../../../src/load/prepare.ts';
import { testDeployment } from '../../../src/verdict/testDeployment.ts';
import { runCli } from '../../support/cli.ts';
import { judgeTest, setupOf } from '../../support/judging.ts';
import { runWithoutFix } from '../../support/stages.ts';

const faultsWith = (crashAt) => ['add-node redis-3 at 10s', `crash @master at ${crashAt}`];
const STRANDING = [
  'example:basic',
  '--change',
  'min-replicas-to-write=0',
  '--runs',
  '3',
  ...faultsWith('11s').flatMap((each) => ['--fault', each]),
];

test('a replica that ends up following a dead master is a warning', async () => {
  const { out } = await runWithoutFix(['test', ...STRANDING]);
  expect(out).toMatch(/^WARN .*redis-3 is not in sync/s);
  expect(out).toContain('! Replication');
});

test('run warns of that replica although its threshold is met', async () => {
  const { out } = await runCli(['run', ...STRANDING, '--require', 'failovers atMost 1']);
  expect(out).toMatch(/^WARN /);
});

test('a replica that has not yet noticed that it is cut off is a warning', async () => {
  const change = [{ name: 'repl-timeout', value: '600' }];
  const judged = await judgeTest(prepare('example:basic', { change, fault: ['partition redis-3'] }), {
    runs: 1,
  });
  expect(judged.knownFailures).toMatchObject([
    { code: 'never-in-sync', text: expect.stringContaining('redis-3 cannot reach') },
  ]);
});

test('a master that stays down is no warning, but an interrupted test has no passed case in JUnit', async () => {
  const judged = await judgeTest(prepare('example:basic', { fault: faultsWith('40s') }), { runs: 2 });
  expect(judged.verdict).toBe('PASS');
  const junitOf = (interrupted) =>
    testJunit({ ...judged, summary: { ...judged.summary, interrupted }, saved: [] }, { target: 'basic' });
  const passedCase = /<testcase [^>]*\/>/;
  expect(junitOf(false)).toMatch(passedCase);
  expect(junitOf(true)).not.toMatch(passedCase);
  expect(junitOf(true)).toContain('<failure message="interrupted after 2 runs">');
});

test('an interruption after the search, which cuts further tests short, prevents a PASS', async () => {
  const controller = new AbortController();
  const setup = { ...setupOf({ runs: 2 }), stop: controller.signal };
  const { judge } = await testDeployment(prepare('example:basic', { fault: faultsWith('40s') }), setup);
  controller.abort();
  expect(await judge()).toMatchObject({ verdict: 'INCONCLUSIVE', summary: { interrupted: true } });
});
