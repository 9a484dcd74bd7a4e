/** Tests the rules of `check` on Kubernetes manifests. */
import { expect, test } from 'vitest';
import { runRules } from '../../src/lint/runRules.ts';
import { LINT_RULES } from '../../src/verdict/check/checkRules.ts';
import { checkDeployment } from '../../src/verdict/check/findings.ts';
import { loadLintContext } from '../../src/verdict/check/loadLintContext.ts';
import { simulateCost } from '../../src/verdict/check/simulateCost.ts';
import { type Edits, edited, manifestFile } from '../input/kubernetes/manifests.ts';
import { shareOf } from '../support/share.ts';
import { POD_RULE_TABLE, WAITS_BETWEEN_PODS } from './podRuleTable.ts';

function messagesOf(rule: string, edits: Edits): readonly string[] {
  const context = loadLintContext(manifestFile(edited(edits)), {});
  const rules = LINT_RULES.filter(({ id }) => id === rule);
  const { findings } = runRules(context, rules, (fault) => simulateCost(context, fault, true) !== null);
  return findings.map(({ message }) => message);
}

test('a correct manifest has no findings', () => {
  expect(checkDeployment(loadLintContext(manifestFile(edited(WAITS_BETWEEN_PODS)), {})).findings).toEqual([]);
});

const longRules = POD_RULE_TABLE.filter(({ isLong }) => isLong);

test.each([...POD_RULE_TABLE.filter(({ isLong }) => !isLong), ...shareOf(longRules, 4)])(
  '$rule: $message, but not on a near miss',
  ({ rule, yes, no, message }) => {
    expect(messagesOf(rule, yes)).toEqual([expect.stringMatching(message)]);
    expect(messagesOf(rule, no)).toEqual([]);
  },
);

test('a crashed container with only RDB snapshots is reported to lose data', () => {
  expect(messagesOf('data-loss-on-restart', { 'appendonly yes': 'appendonly no' })).toHaveLength(1);
});
