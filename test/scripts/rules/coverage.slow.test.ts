import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import { parseRuleCatalogue, type RuleCatalogue } from '../../../scripts/rules/catalogue.ts';
import {
  evaluateCoverage,
  parseUnmodelledRules,
  type RuleCitations,
  ruleCoverage,
} from '../../../scripts/rules/coverage.ts';
import { renderCoverage } from '../../../scripts/rules/coverageTable.ts';
import { findRuleIds } from '../../../scripts/rules/ruleIds.ts';
import { testTitles, withoutLiterals } from '../../../scripts/rules/sourceScanner.ts';

const ROOT = fileURLToPath(new URL('../../..', import.meta.url));
const coverage = ruleCoverage(ROOT);

test('every rule is implemented and tested, or declared unmodelled; every quirk is tested', () => {
  expect(coverage.problems).toEqual([]);
  expect(coverage.rows.length).toBe(426);
  expect(coverage.quirks).toBe(25);
});

test('the table is at most 100 columns wide and has a line for each rule', () => {
  const lines = renderCoverage(coverage).split('\n');
  for (const line of lines) expect(line.length).toBeLessThanOrEqual(100);
  for (const { id } of coverage.rows) expect(lines.some((line) => line.startsWith(`${id} `))).toBe(true);
});

describe('finding rule citations', () => {
  test('finds numbered, named and letter-suffixed ids, and expands ranges', () => {
    expect(findRuleIds('S-VOTE-3, R-OFF-2b; S-CMD-PING and S-CMD-CKQ-1, S-VOTE-3 again')).toEqual([
      'S-VOTE-3',
      'R-OFF-2b',
      'S-CMD-PING',
      'S-CMD-CKQ-1',
    ]);
    expect(findRuleIds('S-SCRIPT-3..6')).toEqual(['S-SCRIPT-3', 'S-SCRIPT-4', 'S-SCRIPT-5', 'S-SCRIPT-6']);
    expect(findRuleIds('S-DOWN, SDOWN-3, XS-VOTE-3')).toEqual([]);
  });

  test('counts ids in comments but not in string literals', () => {
    const text =
      '/** S-VOTE-1 */\nconst a = "R-ACK-1"; // S-VOTE-2\nconst b = `$' + '{a} R-ACK-2`; /* S-VOTE-3 */';
    expect(findRuleIds(withoutLiterals({ path: 'a.ts', text }))).toEqual([
      'S-VOTE-1',
      'S-VOTE-2',
      'S-VOTE-3',
    ]);
  });

  test('collects test titles with their describe blocks, ignoring skipped tests and empty blocks', () => {
    const text = `
      describe('a (S-VOTE-1)', () => {
        test('b', () => {});
        test.skip('c', () => {});
        test.todo('d');
      });
      describe('e', () => {});
      describe.skip('f', () => { it('g', () => {}); });
      it.each([{ name: 'R-CONF-6: h' }])('%s', () => {});
      it.each([1])(\`i \${1}\`, () => {});`;
    expect(testTitles({ path: 'a.test.ts', text })).toEqual([
      'a (S-VOTE-1) › b',
      '%s',
      'R-CONF-6: h',
      // biome-ignore lint/suspicious/noTemplateCurlyInString: the source text of a template
      'i ${1}',
    ]);
  });

  test('reads single ids and ranges from the requested list of unmodelled rules only', () => {
    const text = `- S-VOTE-1: elsewhere\n\n## Rules\n\n### Not modelled\n\n- S-VOTE-2..3: because
  it is so.\n- R-ACK-1, R-ACK-2: no\n\n### In part\n\n- S-VOTE-4: half\n\n## After\n\n- S-VOTE-5: no\n`;
    expect([...parseUnmodelledRules(text, 'In part')]).toEqual([['S-VOTE-4', 'half']]);
    expect([...parseUnmodelledRules(text, 'Not modelled')]).toEqual([
      ['S-VOTE-2', 'because it is so.'],
      ['S-VOTE-3', 'because it is so.'],
      ['R-ACK-1', 'no'],
      ['R-ACK-2', 'no'],
    ]);
  });
});

describe('coverage problems', () => {
  const catalogue: RuleCatalogue = parseRuleCatalogue(
    '- **S-VOTE-1** one\n- **S-VOTE-2** two ← S-VOTE-1\n- **S-VOTE-3** three\n\n1. odd\n',
  );
  const complete: RuleCitations = {
    files: new Map([['S-VOTE-1', ['models/a.ts']]]),
    tests: new Map([
      ['S-VOTE-1', ['test/a.test.ts']],
      ['S-VOTE-2', ['test/a.test.ts']],
    ]),
    quirks: new Set([1]),
    unmodelled: new Map([['S-VOTE-3', 'because']]),
    inPart: new Map(),
  };
  const problemsWith = (change: Partial<RuleCitations>) =>
    evaluateCoverage(catalogue, { ...complete, ...change }).problems;

  test('reports nothing when coverage is complete', () => {
    expect(problemsWith({})).toEqual([]);
  });

  test('reports a rule that has no test and no citing comment', () => {
    expect(problemsWith({ unmodelled: new Map() })).toEqual([
      'S-VOTE-3 (three): no comment in models/ or src/ cites it; no title of a test carries it',
    ]);
  });

  test('reports a rule that follows from an uncovered rule', () => {
    expect(problemsWith({ files: new Map() })).toEqual([
      'S-VOTE-1 (one): no comment in models/ or src/ cites it',
      'S-VOTE-2 is said to follow from S-VOTE-1, which no test holds',
    ]);
  });

  test('reports a rule that is declared unmodelled but is implemented and tested', () => {
    const unmodelled = new Map([...complete.unmodelled, ['S-VOTE-1', 'because']]);
    expect(problemsWith({ unmodelled })[0]).toContain(
      'S-VOTE-1 is declared unmodelled, but models/a.ts cites it',
    );
  });

  test('reports an untested quirk and an unknown rule id', () => {
    const tests = new Map([...complete.tests, ['S-VOTE-9', ['test/b.test.ts']]]);
    expect(problemsWith({ quirks: new Set(), tests })).toEqual([
      'quirk 1 (odd): no title of a test names it',
      'test/b.test.ts names S-VOTE-9, which is not in docs/reference/protocol-rules.md',
    ]);
  });

  test('rejects a catalogue with a duplicate id or a malformed line', () => {
    expect(() => parseRuleCatalogue('- **S-VOTE-1** one\n- **S-VOTE-1** again')).toThrow(
      'S-VOTE-1 stands twice',
    );
    expect(() => parseRuleCatalogue('- S-VOTE-1 one')).toThrow('docs/reference/protocol-rules.md:1');
  });
});
