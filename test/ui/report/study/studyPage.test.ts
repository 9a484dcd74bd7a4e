import { describe, expect, test } from 'vitest';
import type { Answer } from '../../../../src/analysis/study/answer.ts';
import { studyPage } from '../../../../src/ui/report/study/studyPage.ts';
import { estimateText } from '../../../../src/ui/report/study/text.ts';
import { answerWith, variantAt } from './answers.ts';

const ENTITIES: Readonly<Record<string, string>> = { amp: '&', lt: '<', gt: '>', quot: '"', '#39': "'" };

/** What people read: without the style sheet and the tags. */
function textOf(page: string): string {
  return page
    .replace(/<style>.*<\/style>/s, '')
    .replace(/<[^>]*>/g, '')
    .replace(/&(#?\w+);/g, (_, name: string) => ENTITIES[name]!)
    .replace(/\s+/g, ' ');
}

/** All numbers that place something in a picture. */
function placesIn(page: string): number[] {
  const places = page.matchAll(/ (?:x|y|x1|x2|y1|y2|cx|cy|width|height)="([^"]*)"/g);
  const ways = [...page.matchAll(/ d="([^"]*)"/g)].flatMap(([, way]) => way!.match(/[^MLHV ]+/g)!);
  return [...[...places].map(([, value]) => value!), ...ways].map(Number);
}

const crashed = (count: number, outageMs = (place: number) => 2000 * (place + 1)) =>
  Array.from({ length: count }, (_, place) => variantAt(place, outageMs(place)));

const WITHIN = {
  text: 'p99 downtime within 10s',
  about: 'after the master dies',
  limit: 10_000,
  unit: 'ms',
  limits: 'withoutWrites',
  isYearly: false,
} as const;

const CASES: Readonly<Record<string, Answer>> = {
  'one variant': answerWith(crashed(1)),
  'two variants': answerWith(crashed(2)),
  '24 variants': answerWith(crashed(24)),
  'outages of 2 s and of 5 h': answerWith(crashed(4, (place) => 2000 * 20 ** place)),
  'no crash among the faults': answerWith(crashed(3).map((variant) => ({ ...variant, crash: null }))),
  'two deployments': answerWith(
    crashed(2).map((variant) => ({ ...variant, settings: [], isCurrent: true })),
    { reference: 'wait 1' },
  ),
  'no variant that meets the requirement': answerWith(
    crashed(2).map((variant) => ({
      ...variant,
      isRecommended: false,
      requirements: [{ text: WITHIN.text, verdict: 'missed', observed: variant.crash!.p99 }],
    })),
    { requirements: [WITHIN] },
  ),
  'a study that has just begun': answerWith(
    crashed(2).map((variant) => ({
      ...variant,
      requirements: [{ text: WITHIN.text, verdict: 'open', observed: null }],
    })),
    { requirements: [WITHIN], end: 'underway', recommended: null },
  ),
};

describe('the page of a study', () => {
  test.each(Object.entries(CASES))(
    '%s: tells every figure, and draws nothing beside the picture',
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
        for (const told of [about, source]) expect(text).toContain(told);
      expect(text).not.toMatch(/undefined|NaN|Infinity|\[object/);
      for (const place of placesIn(page)) {
        expect(place).toBeGreaterThanOrEqual(-1);
        expect(place).toBeLessThanOrEqual(801);
      }
    },
  );

  test('what never happened has an upper bound, never a bare zero', () => {
    const [variant] = crashed(1);
    const rare = { ...variant!, year: { ...variant!.year, needless: { value: 0, low: 0, high: 0.3 } } };
    expect(textOf(studyPage(answerWith([rare])))).toContain('< 0.3');
  });

  test('a cluster that was emptied, or did not come back by itself, has a column for it', () => {
    const [first, second] = crashed(2);
    const emptied = { value: 0.2, low: 0.1, high: 0.3 };
    const text = textOf(studyPage(answerWith([first!, { ...second!, emptied, stuck: 3 }])));
    for (const told of ['all data gone', '0.2 ±0.1 times', 'mended by hand', '3of 500 runs'])
      expect(text).toContain(told);
    expect(textOf(studyPage(answerWith([first!])))).not.toMatch(/all data gone|mended by hand/);
  });

  test('names and sources are text, whatever stands in them', () => {
    const hostile = `<img src=x onerror="alert('1')"> & co`;
    const [variant] = crashed(1);
    const { faults, ...answer } = answerWith([{ ...variant!, name: hostile }], {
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

  test('it is one file: nothing is loaded, nothing runs, every link leads to a place in it', () => {
    const page = studyPage(CASES['two variants']!);
    expect(page).not.toMatch(/<(script|link|img|iframe|object)|\bsrc=|url\(|@import|https?:|\son\w+=/i);
    const links = [...page.matchAll(/href="#([^"]*)"/g)].map(([, id]) => id);
    expect(links.length).toBeGreaterThan(0);
    expect(page.match(/href=/g)).toHaveLength(links.length);
    for (const id of links) expect(page).toContain(`id="${id}"`);
  });
});
