import { expect, test } from 'vitest';
import { checkDeployment } from '../../../src/verdict/check/findings.ts';
import { loadLintContext } from '../../../src/verdict/check/loadLintContext.ts';
import { withChanges } from '../../lint/ruleTable.ts';
import { writeFiles } from '../../support/inputFiles.ts';

const onReplicas = (line) =>
  ['r2', 'r3'].map((name) => `${name}/redis.conf: + ${line.replace('NAME', name)}`);
const allow = (rule) => `compose.yaml: allow: { → allow: { ${rule}: accepted,`;

test.each([
  [onReplicas('replica-announce-ip NAME'), ['announced-hostname-rejected']],
  [[...onReplicas('replica-announce-ip NAME'), allow('announced-hostname-rejected')], []],
  [onReplicas('maxclients 1'), ['failover-test-fails']],
  [[...onReplicas('maxclients 1'), allow('failover-test-fails')], []],
])('%j has the errors %j', (changes, rules) => {
  const { findings } = checkDeployment(loadLintContext(writeFiles(withChanges(changes)), {}), () => false);
  expect(findings.filter(({ severity }) => severity === 'error').map(({ rule }) => rule.id)).toEqual(rules);
});
