/** Tests severities, merged findings, the allowance for a cache, and `check` on a scenario. */
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { checkAnnotations, checkJson, checkSarif } from '../../../src/commands/check/report/checkFormats.ts';
import { allowsDataLoss } from '../../../src/domain/deployment/allowedRules.ts';
import type { Deployment } from '../../../src/domain/deployment/deployment.ts';
import { topologyValue } from '../../../src/input/scenarioWriter/writeTopology.ts';
import { prepare } from '../../../src/load/prepare.ts';
import { lintDeployment } from '../../../src/verdict/check/findings.ts';
import { loadLintContext } from '../../../src/verdict/check/loadLintContext.ts';
import { withChanges } from '../../lint/ruleTable.ts';
import { writeFiles } from '../../support/inputFiles.ts';
import { SEVERITY_CASES } from './severityCases.ts';

const findingsAt = (path: string, options = {}) => lintDeployment(loadLintContext(path, options)).findings;
const findingsOf = (changes: readonly string[]) => findingsAt(writeFiles(withChanges(changes)));
const asScenario = (deployment: Deployment) =>
  join(writeFiles({ 's.yaml': JSON.stringify({ topology: topologyValue(deployment) }) }), 's.yaml');

test.each(SEVERITY_CASES)('%s %s: %j', (severity, id, changes) => {
  const findings = findingsOf(changes);
  expect(findings.find(({ rule }) => rule.id === id)?.severity).toBe(severity);
  expect(findings[0]?.severity).toBe(severity);
});

test('a fault of a service without Redis is a warning', () => {
  const findings = findingsOf(['compose.yaml: networks: [n] → networks: [n] ¶ depends_on: [none]']);
  expect(findings).toMatchObject([{ rule: { id: 'does-not-start' }, severity: 'warning' }]);
});

test('repeats are one finding, and code review tools get each place', () => {
  const findings = findingsOf(['r[23]/redis.conf: + replica-announce-port 7000']);
  expect(findings).toHaveLength(1);
  expect(JSON.parse(checkJson('.', 'FAIL', '.', findings, null)).findings[0].places).toHaveLength(2);
  expect(JSON.parse(checkSarif(findings, null)).runs[0].results).toHaveLength(2);
  expect(checkAnnotations(findings, null)[1]).toContain('r3/redis.conf');
});

test.each([
  [false, [], []],
  [true, ['compose.yaml: allow: { → allow: { data-loss-on-restart: cache,'], []],
  [true, ['r2/redis.conf: + # sentinelsim: allow data-loss-on-restart'], []],
  [true, [], [{ key: 'allow', value: 'data-loss-on-restart' }]],
])('loss of data is allowed, also in the saved scenario: %s with %j %j', (isAllowed, changes, set) => {
  const folder = writeFiles(withChanges(['r*/redis.conf: - appendonly yes', ...changes]));
  const saved = asScenario(prepare(folder, { set }).scenario.deployment);
  expect(allowsDataLoss(prepare(saved).scenario.deployment)).toBe(isAllowed);
  for (const findings of [findingsAt(folder, { set }), findingsAt(saved)])
    expect(findings.some(({ rule }) => rule.id === 'data-loss-on-restart')).toBe(!isAllowed);
});

test.each([
  [{ sentinels: '5', quorum: '3', sites: '2' }, 'Add a third site'],
  [{ sentinels: '4', sites: '3' }, 'Add a fifth Sentinel'],
  [{ sentinels: '5', quorum: '4', sites: '3' }, 'Set the quorum to 3'],
])('the fix for a topology with %j is: %s', (settings, fix) => {
  const saved = asScenario(prepare(writeFiles(withChanges([]))).scenario.deployment);
  const findings = findingsAt(saved, {
    change: Object.entries(settings).map(([name, value]) => ({ name, value })),
  });
  expect(findings).toContainEqual(
    expect.objectContaining({ severity: 'error', fix: expect.stringContaining(fix) }),
  );
});
