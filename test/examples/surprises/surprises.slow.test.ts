/**
 * Tests the scenarios in examples/surprises: their expectations pass for every seed tried, and fail under a
 * negative control.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import type { RunDocument } from '../../../src/domain/runResult/runDocument.ts';
import { parseScenario } from '../../../src/load/loadScenario.ts';
import { simulate } from '../../../src/simulation/run/simulate.ts';
import { IN_EVERY_SHARE, runShareOfTests } from '../../support/share.ts';
import { NEGATIVE_CONTROLS } from './negativeControls.ts';

runShareOfTests(11);

const FOLDER = 'examples/surprises';
const SEEDS = 25;
const CONTROL_SEEDS = 5;

const surprises = readdirSync(FOLDER).map((file) => file.replace(/\.yaml$/, ''));
const readScenario = (name: string) => readFileSync(`${FOLDER}/${name}.yaml`, 'utf8');

function simulateSeeds(name: string, text: string, seeds: number): RunDocument[] {
  const scenario = parseScenario(text, `${FOLDER}/${name}.yaml`);
  return Array.from(
    { length: seeds },
    (_, index) => simulate({ scenario, isDeployment: false, path: '' }, index + 1).document,
  );
}

test(
  'the scenarios, their negative controls and the sections of docs/reference/surprises.md match one to one',
  IN_EVERY_SHARE,
  () => {
    expect(Object.keys(NEGATIVE_CONTROLS).sort()).toEqual([...surprises].sort());
    const page = readFileSync('docs/reference/surprises.md', 'utf8');
    const documented = [...page.matchAll(/\]\(\.\.\/\.\.\/examples\/surprises\/(\S+)\.yaml\)/g)].map(
      ([, name]) => name,
    );
    expect(documented.sort()).toEqual([...surprises].sort());
  },
);

describe.each(surprises)('%s', (name) => {
  test(`has a two-sentence description, and its expectations pass for ${SEEDS} seeds`, () => {
    for (const run of simulateSeeds(name, readScenario(name), SEEDS)) {
      expect(run.scenario).toBe(name);
      expect(run.about.match(/[.](?= |$)/g)).toHaveLength(2);
      expect(run.expectations.length).toBeGreaterThan(0);
      for (const { expect: text, held, observed } of run.expectations) {
        expect(held, `seed ${run.seed}: ${text}: ${observed}`).toBe(true);
      }
    }
  });

  const { change, from, to, breaks } = NEGATIVE_CONTROLS[name]!;
  test(`does not happen with ${change}`, () => {
    const text = readScenario(name);
    expect(text.split(from).length, `${from} occurs once`).toBe(2);
    for (const run of simulateSeeds(
      name,
      text.replace(from, () => to),
      CONTROL_SEEDS,
    )) {
      const failed = run.expectations.filter(({ held }) => !held).map(({ expect: each }) => each);
      expect(failed, `seed ${run.seed}`).toEqual(expect.arrayContaining([...breaks]));
    }
  });
});
