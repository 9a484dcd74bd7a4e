/** Each rule applies where it should, and not to what is nearly the same; a deployment that is right is no news. */
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { withTable } from '../../../scripts/check/table.ts';
import { RULES } from '../../../src/analysis/check/catalogue.ts';
import { findingsOf } from '../../../src/analysis/check/findings.ts';
import { inspect } from '../../../src/analysis/check/inspect.ts';
import { find } from '../../../src/input/lint/find.ts';
import { writeFiles } from '../../support/workspace.ts';
import { TABLE, withChanges } from './table.ts';

function rulesFor(changes: readonly string[]): readonly string[] {
  const { findings } = find(inspect(writeFiles(withChanges(changes)), {}), RULES);
  return findings.map(({ rule }) => rule.id);
}

test('1 master, 2 replicas, 3 sentinels, as they should be: silence', () => {
  expect(rulesFor([])).toEqual([]);
});

/** And a figure behind it. */
const beginning = (text: string) => new RegExp(`^${text.replace(/[.*+?^${}()|[\]\\]/g, '\\$&')}\\b.*\\d`);

test('every rule shows what a run says of it, or tells why none does', () => {
  const silent = RULES.filter(({ id }) => TABLE.rules[id]!.played === undefined);
  expect(silent).toEqual(RULES.filter((rule) => 'unplayed' in rule));
});

test('every rule has a row', () => {
  expect(Object.keys(TABLE.rules).sort()).toEqual(RULES.map(({ id }) => id).sort());
});

describe.each(Object.entries(TABLE.rules))('%s', (id, { yes, no, played }) => {
  test(`applies: ${yes.join('; ')}`, () => {
    const { findings } = findingsOf(inspect(writeFiles(withChanges(yes)), {}));
    const own = findings.filter(({ rule }) => rule.id === id);
    expect(own).not.toEqual([]);
    const figures = own.flatMap((finding) => finding.played?.text ?? []);
    expect(figures[0]).toEqual(played === undefined ? undefined : expect.stringMatching(beginning(played)));
  });

  test(`does not apply: ${no.join('; ')}`, () => {
    expect(rulesFor(no)).not.toContain(id);
  });
});

test.each(
  Object.entries(TABLE.rules).flatMap(([id, { also }]) => (also === undefined ? [] : [{ id, also }])),
)('$id applies: $also', ({ id, also }) => {
  expect(rulesFor(also)).toContain(id);
});

test('of Sentinels whose files are not there nobody says what they watch', () => {
  const rules = rulesFor([
    'compose.yaml: redis-sentinel /data/sentinel.conf → redis-sentinel /data/gone.conf',
  ]);
  expect(rules).toContain('does-not-start');
  expect(rules).not.toContain('master-not-found');
});

test('a swarm has several machines, and starts again what has crashed', () => {
  const rules = rulesFor([
    'compose.yaml: one-machine: the → memory-limit: the',
    'compose.yaml: ./r2:/data → ./r3:/data',
    'compose.yaml: restart: unless-stopped → deploy: { placement: { max_replicas_per_node: 1 } }',
  ]);
  expect(rules).not.toContain('one-machine');
  expect(rules).not.toContain('data-folder-shared');
  expect(rules).not.toContain('no-restart-policy');
});

test('what several services are given in vain is said once', () => {
  const given = (name: string) =>
    `compose.yaml: volumes: ["./${name}:/data"] → volumes: ["./${name}:/data"] ¶ environment: { QUORUM: 3 }`;
  expect(rulesFor([given('s1'), given('s2')])).toEqual(['setting-without-effect']);
});

test('the sources of rules are rules of the protocol that there are', () => {
  const known = readFileSync('docs/rules.md', 'utf8');
  const named = RULES.flatMap(({ source }) => source.match(/\b[SR]-[A-Z]+-\d+\b/g) ?? []);
  expect(named.filter((id) => !known.includes(`**${id}**`))).toEqual([]);
});

test('docs/check.md has the table of the rules', () => {
  const page = readFileSync('docs/check.md', 'utf8');
  expect(page, 'npx tsx scripts/check.ts renews it').toBe(withTable(page));
});
