import { describe, expect, test } from 'vitest';
import type { Answer } from '../../../../../src/commands/explore/shared/studyResult.ts';
import { estimateText } from '../../../../../src/commands/explore/yearly/report/figureTexts.ts';
import { studyPage } from '../../../../../src/commands/explore/yearly/report/studyPage.ts';
import { answerWith, GRID_SETTINGS, gridAnswer, variantAt } from './answerFixtures.ts';

const ENTITIES: Readonly<Record<string, string>> = { amp: '&', lt: '<', gt: '>', quot: '"', '#39': "'" };

/** The visible text of a page, without the style sheet and tags. */
function textOf(page: string): string {
  return page
    .replace(/<style>.*<\/style>/s, '')
    .replace(/<[^>]*>/g, '')
    .replace(/&(#?\w+);/g, (_, name: string) => ENTITIES[name]!)
    .replace(/\s+/g, ' ');
}

/** All SVG coordinates and sizes on a page. */
function coordinatesIn(page: string): number[] {
  const attributes = page.matchAll(/ (?:x|y|x1|x2|y1|y2|cx|cy|width|height)="([^"]*)"/g);
  const pathNumbers = [...page.matchAll(/ d="([^"]*)"/g)].flatMap(([, path]) => path!.match(/[^MLHV ]+/g)!);
  return [...[...attributes].map(([, value]) => value!), ...pathNumbers].map(Number);
}

const createVariants = (count: number, outageMs = (index: number) => 2000 * (index + 1)) =>
  Array.from({ length: count }, (_, index) => variantAt(index, outageMs(index)));

const DOWNTIME_REQUIREMENT = {
  text: 'p99 downtime within 10s',
  about: 'after a master crash',
  limit: 10_000,
  unit: 'ms',
  limits: 'withoutWrites',
  isYearly: false,
} as const;

const CASES: Readonly<Record<string, Answer>> = {
  'one variant': answerWith(createVariants(1)),
  'two variants': answerWith(createVariants(2)),
  '24 variants': answerWith(createVariants(24)),
  'outages of 2 s and of 5 h': answerWith(createVariants(4, (index) => 2000 * 20 ** index)),
  'no crash among the faults': answerWith(createVariants(3).map((variant) => ({ ...variant, crash: null }))),
  'two deployments': answerWith(
    createVariants(2).map((variant) => ({ ...variant, settings: [], isCurrent: true })),
    { reference: 'wait 1' },
  ),
  'no variant that meets the requirement': answerWith(
    createVariants(2).map((variant) => ({
      ...variant,
      isRecommended: false,
      requirements: [{ text: DOWNTIME_REQUIREMENT.text, verdict: 'missed', observed: variant.crash!.p99 }],
    })),
    { requirements: [DOWNTIME_REQUIREMENT] },
  ),
  'a study that has just begun': answerWith(
    createVariants(2).map((variant) => ({
      ...variant,
      requirements: [{ text: DOWNTIME_REQUIREMENT.text, verdict: 'open', observed: null }],
    })),
    { requirements: [DOWNTIME_REQUIREMENT], end: 'underway', recommended: null },
  ),
};

describe('study page', () => {
  test.each(Object.entries(CASES))(
    '%s: shows every figure, and draws nothing outside the chart',
    (_, answer) => {
      const page = studyPage(answer);
      const text = textOf(page);
      for (const { name, year, shares, worst } of answer.variants) {
        expect(text).toContain(name);
        for (const figure of answer.figures)
          expect(text).toContain(estimateText(year[figure.name], figure.unit));
        for (const share of shares) expect(text).toContain(estimateText(share.year.withoutWrites, 'ms'));
        expect(text).toContain(worst!.command);
      }
      for (const sentence of [...answer.sentences, ...answer.assumptions, answer.question, answer.command])
        expect(text).toContain(sentence);
      for (const { about, source } of answer.faults)
        for (const expected of [about, source]) expect(text).toContain(expected);
      expect(text).not.toMatch(/undefined|NaN|Infinity|\[object/);
      for (const index of coordinatesIn(page)) {
        expect(index).toBeGreaterThanOrEqual(-1);
        expect(index).toBeLessThanOrEqual(801);
      }
    },
  );

  test('a grid has one column per setting, and its charts label variants by their row number', () => {
    const page = studyPage(gridAnswer());
    for (const name of GRID_SETTINGS) expect(page).toContain(`scope="col">${name}</th>`);
    expect(page).toMatch(/<text[^>]*>#2\b/);
  });

  test('an unobserved event shows an upper bound instead of zero', () => {
    const [variant] = createVariants(1);
    const rare = { ...variant!, year: { ...variant!.year, needless: { value: 0, low: 0, high: 0.3 } } };
    expect(textOf(studyPage(answerWith([rare])))).toContain('< 0.3');
  });

  test('total data loss and manual recovery get columns only if they occurred', () => {
    const [first, second] = createVariants(2);
    const emptied = { value: 0.2, low: 0.1, high: 0.3 };
    const text = textOf(studyPage(answerWith([first!, { ...second!, emptied, stuck: 3 }])));
    for (const expected of ['Total data losses', '0.2 ±0.1', 'Needed manual recovery', '3of 500 runs'])
      expect(text).toContain(expected);
    expect(textOf(studyPage(answerWith([first!])))).not.toMatch(/Total data losses|Needed manual recovery/);
  });

  test('names and sources are HTML-escaped', () => {
    const hostile = `<img src=x onerror="alert('1')"> & co`;
    const [variant] = createVariants(1);
    const { faults, ...answer } = answerWith([{ ...variant!, name: hostile, title: hostile }], {
      question: hostile,
      deployment: hostile,
      sentences: [hostile, hostile],
      assumptions: [hostile],
      command: hostile,
      reference: hostile,
    });
    const page = studyPage({ ...answer, faults: [{ ...faults[0]!, about: hostile, source: hostile }] });
    expect(page).not.toContain('<img');
    expect(textOf(page).split(hostile).length).toBeGreaterThan(8);
  });

  test('is self-contained: no external resources, no scripts, and only internal links', () => {
    const page = studyPage(CASES['two variants']!);
    expect(page).not.toMatch(/<(script|link|img|iframe|object)|\bsrc=|url\(|@import|https?:|\son\w+=/i);
    const links = [...page.matchAll(/href="#([^"]*)"/g)].map(([, id]) => id);
    expect(links.length).toBeGreaterThan(0);
    expect(page.match(/href=/g)).toHaveLength(links.length);
    for (const id of links) expect(page).toContain(`id="${id}"`);
  });
});
