/**
 * Tests the properties that users expect but real Sentinel violates: their smallest known counterexamples,
 * and the shrinking of random ones.
 */

import { readdirSync } from 'node:fs';
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { catalogue } from '../../properties/subjects/catalogue.ts';
import type { TimelineEntry } from '../../src/domain/scenario/scenario.ts';
import { phasedRunOf } from '../../src/experiment/arbitraries/phases.ts';
import { explainRun, whyNoFailover } from '../../src/explain/explain.ts';
import { checkRun } from '../../src/library/properties/checkRun.ts';
import { violationOf } from '../../src/library/properties/protocolPropertiesOf.ts';
import { prepare } from '../../src/load/prepare.ts';
import { simulate } from '../../src/simulation/run/simulate.ts';
import { expectGolden } from '../commands/run/report/golden.ts';
import { reportText } from '../commands/run/report/reportText.ts';
import { IN_EVERY_SHARE, runShareOfTests } from '../support/share.ts';
import { shortRunOf } from '../support/shortRuns.ts';

runShareOfTests(10);

const FOLDER = 'test/properties/counterexamples';
const GOLDEN = new URL('./golden/', import.meta.url);
const SEEDS = 5;
const failingProperties = catalogue.filter(({ holds }) => !holds);
const { deployment } = prepare('examples/redis-ha').scenario;

test('exactly the properties that do not hold have a counterexample', IN_EVERY_SHARE, () => {
  const files = readdirSync(FOLDER).map((file) => file.replace(/\.yaml$/, ''));
  expect(files.sort()).toEqual(failingProperties.map(({ counterexample }) => counterexample).sort());
  for (const { holds, counterexample } of catalogue) if (holds) expect(counterexample).toBeUndefined();
});

describe.each(failingProperties)('$name (R-LOSS-3, S-ROLE-5, S-SWITCH-8)', (property) => {
  const prepared = prepare(`${FOLDER}/${property.counterexample}.yaml`);

  test('is the only property that its counterexample violates, for every seed', () => {
    for (let seed = 1; seed <= SEEDS; seed++) {
      const { judgements } = checkRun(prepared, seed, [...catalogue.filter(({ holds }) => holds), property]);
      const violated = judgements.filter(({ verdict }) => verdict.violation !== null);
      expect(violated.map((each) => each.property.name)).toEqual([property.name]);
    }
  });

  test('the report for seed 1 matches the golden file (UPDATE_GOLDEN=1 updates it)', () => {
    const { document, tests } = simulate(prepared, 1);
    const noFailover = whyNoFailover(explainRun(prepared, 1));
    const context = {
      deployment: prepared.scenario.deployment,
      tests,
      replay: '',
      speed: '',
      noFailover,
    };
    const text = reportText(document, context, { colour: false });
    expectGolden(property.name, text, GOLDEN);
  });

  test('holds for the same cluster without the faults', () => {
    const faultFree = { ...prepared, scenario: { ...prepared.scenario, timeline: [] } };
    expect(violationOf(property, { prepared: faultFree, seed: 1 })).toBeNull();
  });
});

const SAMPLES = 3;
const MAX_FAULTS = 3;

/** Counts the faults in a timeline, excluding the actions that end or repair one. */
function countFaults(timeline: readonly TimelineEntry[]): number {
  const REPAIR_ACTIONS = ['start', 'resume', 'rejoin', 'heal'];
  return timeline.filter(({ verb }) => !REPAIR_ACTIONS.includes(verb.do)).length;
}

const faultRuns = shortRunOf(deployment, { durationMs: 34_000 });
/** Runs in which operators force failovers and reset Sentinels, followed by time to converge. */
const operatorRuns = phasedRunOf(prepare(`${FOLDER}/convergence-always.yaml`).scenario.deployment, {
  kinds: ['failover', 'reset', 'pause'],
  chaosMs: 3000,
  quietMs: 85_000,
});

test.each(failingProperties)(
  '1 master, 2 replicas: random counterexamples of $name shrink to a median of at most 3 faults, mostly at whole seconds',
  { tags: 'long' },
  (property) => {
    const runs = property.name === 'convergence-always' ? operatorRuns : faultRuns;
    const timelines = Array.from({ length: SAMPLES }, (_, sample) => {
      const details = fc.check(
        fc.property(runs, (run) => violationOf(property, run) === null),
        { numRuns: 3000, seed: sample + 1 },
      );
      expect(details.counterexample).not.toBeNull();
      return details.counterexample![0].prepared.scenario.timeline;
    });
    const sizes = timelines.map(countFaults).sort((a, b) => a - b);
    expect(sizes[Math.floor(SAMPLES / 2)]).toBeLessThanOrEqual(MAX_FAULTS);
    const times = timelines.flatMap((timeline) => timeline.map(({ atUs }) => atUs));
    const wholeSeconds = times.filter((atUs) => atUs % 1_000_000 === 0);
    expect(wholeSeconds.length).toBeGreaterThanOrEqual(times.length / 2);
  },
);
