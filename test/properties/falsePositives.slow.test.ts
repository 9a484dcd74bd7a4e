/**
 * Regression scenarios that look like property violations but are not. Each covers an assumption that a
 * property makes.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { catalogue } from '../../properties/subjects/catalogue.ts';
import { defineCluster, parseScenario, prepare } from '../../src/index.ts';
import { checkRun } from '../../src/library/properties/checkRun.ts';

const FOLDER = 'test/properties/falsePositives';
/** The first line of each file names the properties concerned and the seed that triggers the case. */
const HEADER = /^# (?<laws>.+), seed (?<seed>\d+)\n/;
const properties = catalogue.filter(({ holds }) => holds);

describe.each(readdirSync(FOLDER))('%s', (file) => {
  const path = `${FOLDER}/${file}`;
  const { laws: names, seed } = HEADER.exec(readFileSync(path, 'utf8'))!.groups!;

  test('names properties that are in the catalogue', () => {
    const known = properties.map(({ name }) => name);
    for (const name of names!.split(' ')) expect(known).toContain(name);
  });

  test('violates no property', () => {
    const { judgements } = checkRun(prepare(path), Number(seed), properties);
    const violated = judgements.filter(({ verdict }) => verdict.violation !== null);
    expect(violated.map(({ property, verdict }) => `${property.name}: ${verdict.violation}`)).toEqual([]);
  });
});

test.each(['+odown', '+elected-leader', '+promoted-slave', '+switch-master'])(
  'a Sentinel that restarts right after %s violates no property',
  (event) => {
    const run = defineCluster({ downAfter: '1s', failoverTimeout: '3s' }).start();
    run.inject({ crash: '@master' });
    run.inject({ crash: run.waitFor(event).node, for: '1s' });
    run.advance('15s');
    const { judgements } = checkRun(parseScenario(run.toScenario()), run.seed, properties);
    expect(judgements.flatMap(({ verdict }) => verdict.violation ?? [])).toEqual([]);
  },
);
