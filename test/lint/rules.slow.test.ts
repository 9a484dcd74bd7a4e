/**
 * Tests that each lint rule fires where it should and not on near misses, and that a correct deployment has
 * no findings.
 */

import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { withLintRulesTable } from '../../scripts/generate/check/lintRulesTable.ts';
import { runRules } from '../../src/lint/runRules.ts';
import { DEFECT_RULES, LINT_RULES } from '../../src/verdict/check/checkRules.ts';
import { checkDeployment } from '../../src/verdict/check/findings.ts';
import { loadLintContext } from '../../src/verdict/check/loadLintContext.ts';
import { writeFiles } from '../support/inputFiles.ts';
import { POD_RULE_TABLE } from './podRuleTable.ts';
import { RULE_TABLE, withChanges } from './ruleTable.ts';

function rulesFor(changes: readonly string[], rules = DEFECT_RULES): readonly string[] {
  const { findings } = runRules(loadLintContext(writeFiles(withChanges(changes)), {}), rules);
  return findings.map(({ rule }) => rule.id);
}

test('a correct deployment with 1 master, 2 replicas and 3 Sentinels has no findings', () => {
  expect(rulesFor([])).toEqual([]);
});

/** Matches a text that starts with `text` and contains a number later on. */
const startsWithThenNumber = (text: string) =>
  new RegExp(`^${text.replace(/[.*+?^${}()|[\]\\]/g, '\\$&')}\\b.*\\d`);

const isOnlyForPods = (id: string) =>
  !(id in RULE_TABLE.rules) && POD_RULE_TABLE.some(({ rule }) => rule === id);
const COMPOSE_RULES = LINT_RULES.filter(({ id }) => !isOnlyForPods(id));

test('every rule has a simulated cost or a reason for having none', () => {
  const withoutCost = COMPOSE_RULES.filter(({ id }) => RULE_TABLE.rules[id]!.played === undefined);
  expect(withoutCost).toEqual(COMPOSE_RULES.filter((rule) => 'notSimulated' in rule));
});

test('every rule has a row in rules.yaml or podRuleTable.ts', () => {
  expect(Object.keys(RULE_TABLE.rules).sort()).toEqual(COMPOSE_RULES.map(({ id }) => id).sort());
});

describe.each(Object.entries(RULE_TABLE.rules))('%s', (id, { yes, no, played }) => {
  test(`applies: ${yes.join('; ')}`, () => {
    const { findings } = checkDeployment(loadLintContext(writeFiles(withChanges(yes)), {}));
    const matching = findings.filter(({ rule }) => rule.id === id);
    expect(matching).not.toEqual([]);
    // Other commands quote it alone.
    for (const { statement } of findings) expect(statement).not.toMatch(/\. /);
    const costTexts = matching.flatMap((finding) => finding.played?.text ?? []);
    expect(costTexts[0]).toEqual(
      played === undefined ? undefined : expect.stringMatching(startsWithThenNumber(played)),
    );
  });

  test(`does not apply: ${no.join('; ')}`, () => {
    expect(
      rulesFor(
        no,
        LINT_RULES.filter((rule) => rule.id === id),
      ),
    ).not.toContain(id);
  });
});

test.each(
  Object.entries(RULE_TABLE.rules).flatMap(([id, { also }]) => (also === undefined ? [] : [{ id, also }])),
)('$id applies: $also', ({ id, also }) => {
  expect(rulesFor(also)).toContain(id);
});

test('Sentinels with a missing config file cause does-not-start, but not master-not-found', () => {
  const rules = rulesFor([
    'compose.yaml: redis-sentinel /data/sentinel.conf → redis-sentinel /data/gone.conf',
  ]);
  expect(rules).toContain('does-not-start');
  expect(rules).not.toContain('master-not-found');
});

test('a Docker Swarm counts as several machines with automatic restarts', () => {
  const rules = rulesFor([
    'compose.yaml: one-machine: the → memory-limit: the',
    'compose.yaml: ./r2:/data → ./r3:/data',
    'compose.yaml: restart: unless-stopped → deploy: { placement: { max_replicas_per_node: 1 } }',
  ]);
  expect(rules).not.toContain('one-machine');
  expect(rules).not.toContain('data-folder-shared');
  expect(rules).not.toContain('no-restart-policy');
});

test('an unused variable on several services is reported once', () => {
  const addUnusedVariable = (name: string) =>
    `compose.yaml: volumes: ["./${name}:/data"] → volumes: ["./${name}:/data"] ¶ environment: { QUORUM: 3 }`;
  expect(rulesFor([addUnusedVariable('s1'), addUnusedVariable('s2')])).toEqual(['setting-without-effect']);
});

test('rule ids cited as sources exist in docs/reference/protocol-rules.md', () => {
  const rulesDoc = readFileSync('docs/reference/protocol-rules.md', 'utf8');
  const citedIds = LINT_RULES.flatMap(({ source }) => source.match(/\b[SR]-[A-Z]+-\d+\b/g) ?? []);
  expect(citedIds.filter((id) => !rulesDoc.includes(`**${id}**`))).toEqual([]);
});

test('the rule table in docs/reference/lint-rules.md is up to date', () => {
  const page = readFileSync('docs/reference/lint-rules.md', 'utf8');
  expect(page, 'npx tsx scripts/generate/check.ts renews it').toBe(withLintRulesTable(page));
});
