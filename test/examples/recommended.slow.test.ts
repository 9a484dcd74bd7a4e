/** Tests that examples/recommended passes the commands that judge a deployment. */
import { expect, test } from 'vitest';
import { prepare } from '../../src/load/prepare.ts';
import { checkDeployment } from '../../src/verdict/check/findings.ts';
import { loadLintContext } from '../../src/verdict/check/loadLintContext.ts';
import { judgeSurvive } from '../support/judging.ts';
import { runWithoutFix } from '../support/stages.ts';

const FOLDER = 'examples/recommended';

test('check has no findings, and none is suppressed', () => {
  expect(checkDeployment(loadLintContext(FOLDER, {}))).toEqual({ findings: [], allowed: 0 });
});

test.each(['run', 'test'])('%s passes', async (command) => {
  const { status, out } = await runWithoutFix([command, FOLDER]);
  expect(out).toMatch(/^PASS /);
  expect(status).toBe(0);
});

test('survive passes', async () => {
  expect(await judgeSurvive(prepare(FOLDER), 20)).toEqual({ verdict: 'PASS', knownFailures: [] });
});
