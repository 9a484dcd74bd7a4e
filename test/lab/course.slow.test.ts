/** The built-in course: its order, and its answers and steps under every offered edit. */
import { expect, test } from 'vitest';
import { keyFigureLines } from '../../src/cli/runScreen/keyFigures.ts';
import { recordTrace } from '../../src/explain/trace/recordTrace.ts';
import { applyChanges } from '../../src/lab/changedRun.ts';
import { dataNotesOf } from '../../src/lab/dataNotes.ts';
import { acceptedChoices, conditionsOf, withFigures } from '../../src/lab/lessonRun.ts';
import { allHold, timeSteps } from '../../src/lab/lessonSteps.ts';
import { trackEntryAt } from '../../src/lab/nodeViewModels.ts';
import { compareOutcomes } from '../../src/lab/outcomeSummary.ts';
import { isParameterName, parameterChoices } from '../../src/lab/parameters.ts';
import { PLACEHOLDER, plainTextOf } from '../../src/lab/richText.ts';
import { analysisWithoutNarration, heldConditionsOf } from '../../src/lab/runView.ts';
import { discoveryTableAt, selectionTableAt } from '../../src/lab/sentinelTables.ts';
import { talliesAt } from '../../src/lab/tallies.ts';
import { simulate } from '../../src/simulation/run/simulate.ts';
import { course, laterTermsIn, textOf } from './builtInCourse.ts';

const lessons = course.filter((each) => !('layout' in each));

/** The page quotes the figures that `run` prints, and its comparison with the original quotes the same. */
function expectSameFigures(document, original, where) {
  const printed = keyFigureLines(document, { tests: [] }, false).join(' ').replaceAll(/\s+/g, ' ');
  const numberIn = (text) => /\d[\d,.]*/.exec(text)?.[0];
  const quoted = (name, run = document) => numberIn(withFigures(`{${name}}`, run));
  expect(quoted('full-resyncs'), where).toBe(/(\d+) full/.exec(printed)?.[1] ?? '0');
  expect(quoted('lost-writes'), where).toBe(/Lost writes ([\d,]+)/.exec(printed)?.[1]);
  if (Number(quoted('downtime')) > 0) expect(printed, where).toContain(`${quoted('downtime')} s`);
  const viewOf = (run) => ({ trace: { document: run }, ...analysisWithoutNarration(run) });
  const { now, before } = compareOutcomes(viewOf(original), viewOf(document));
  for (const [name, word] of Object.entries({
    'full-resyncs': 'resync',
    'lost-writes': 'lost',
    downtime: 'downtime',
  }))
    if (now.includes(word))
      expect([now, before].map(numberIn), where).toEqual([quoted(name), quoted(name, original)]);
}

test('the core path comes first, has at most 15 lessons, and says where it ends', () => {
  const { length } = course.filter(({ chapter }) => chapter.startsWith('Core path'));
  expect(length).toBeLessThanOrEqual(15);
  expect(course.slice(length).filter(({ chapter }) => !chapter.startsWith('Optional'))).toEqual([]);
  expect(plainTextOf(textOf(course[length - 1]))).toContain('ends the core path');
});

function traceOf(title, changes = []) {
  const lesson = course.find((each) => each.title.includes(title));
  const prepared = applyChanges(lesson.prepared, changes);
  const trace = recordTrace(prepared, lesson.seed);
  const held = heldConditionsOf(conditionsOf(lesson), trace.document, prepared.scenario);
  return { trace, steps: timeSteps(lesson.steps, trace.document, held) };
}

test.each([
  [10, ['loses on priority', 'loses on priority', '✓ selected']],
  [100, ['loses on run ID', '✓ selected', 'loses on offset']],
])('with priority %i, the table explains the promotion, but not before the question', (value, results) => {
  const { trace, steps } = traceOf('Which replica', [{ kind: 'value', dial: 'priority', value }]);
  const resultsAt = ({ t }) => selectionTableAt(trace, t + 1).rows.map((row) => row.at(-1));
  expect(resultsAt(steps.find(({ text }) => text === null))).toEqual(['?', '?', '?', '?']);
  expect(resultsAt(steps.at(-1))).toEqual(['ruled out: priority 0', ...results]);
  expect(trace.document.failovers[0].to).toBe(`r${3 + results.indexOf('✓ selected')}`);
});

test.each([
  [1, /^ruled out: down$/],
  [2, /^ruled out: link down for 6\d\.\d s, limit 50\.\d s$/],
])('with reason %i, the replica with the best priority is ruled out', (value, result) => {
  const { trace, steps } = traceOf('Which replica', [{ kind: 'value', dial: 'ineligible', value }]);
  const [r2, , , r5] = selectionTableAt(trace, steps.at(-1).t).rows;
  expect([r2[1], r2.at(-1), r5.at(-1)]).toEqual(['1', expect.stringMatching(result), '✓ selected']);
});

test('writes that replicas have discarded are not said to have been only on the failed master', () => {
  const { data } = traceOf('Which replica').trace;
  const servers = Object.entries(data).map(([name, track]) => ({ name, ...track.at(-1).snapshot }));
  expect(dataNotesOf(servers)).toEqual([expect.stringContaining('r2, r3 and r4 discarded 20')]);
});

test('step by step, s1 finds its peers, the replicas and the new master', () => {
  const { trace, steps } = traceOf('share what they know');
  const rows = steps.map(({ t }) => discoveryTableAt(trace, t + 0.02).rows[0].join(' | '));
  expect([...new Set(rows)]).toEqual([
    's1 | r1 | none | none | 0',
    's1 | r1 | none | s2, s3 | 0',
    's1 | r1 | r2, r3 | s2, s3 | 0',
    expect.stringMatching(/^s1 \| r2 .* 1$/),
  ]);
});

test.each([1, 10])('with a backlog of %i MB, r2 is said to have caught up only if it has', (count) => {
  const { trace, steps } = traceOf('catch up', [
    { kind: 'value', dial: 'backlog', value: count * 1024 ** 2 },
  ]);
  const isSaid = steps.some(({ text }) => plainTextOf(text ?? '').includes('has caught up'));
  expect(isSaid).toBe(trace.servers.r2.at(-1).snapshot.link === 'up');
});

test('no lesson uses a term that a later one introduces', () => {
  const early = course.flatMap((lesson) => laterTermsIn(plainTextOf(textOf(lesson)), lesson.title));
  expect(early).toEqual([]);
});

test.each(lessons)('$title stays true with each offered value, and one of them meets its goal', (lesson) => {
  const dialsIn = (text) =>
    [...plainTextOf(text).matchAll(PLACEHOLDER)].map(([, name]) => name).filter(isParameterName);
  const edits = [...new Set(dialsIn(textOf(lesson)))].flatMap((dial) =>
    parameterChoices(dial, lesson.prepared.scenario).map((value) => [{ kind: 'value', dial, value }]),
  );
  const last = lesson.steps.at(-1);
  const conditions = conditionsOf(lesson);
  let original = null;
  const shown = new Set();
  const solutions = [[], ...edits].filter((changes) => {
    const { scenario, ...prepared } = applyChanges(lesson.prepared, changes);
    // `run` judges the same conditions as the expectations of the scenario.
    const expecting = { ...scenario, expect: conditions.map(({ expectation }) => expectation) };
    const { document } = simulate({ ...prepared, scenario: expecting }, lesson.seed);
    const isTrue = (condition) =>
      document.expectations[conditions.indexOf(condition)].held !== condition.isNegated;
    const held = heldConditionsOf(conditions, document, scenario);
    const accepted = acceptedChoices(lesson.prediction, held, false).map(
      (index) => lesson.prediction.choices[index],
    );
    const steps = timeSteps(lesson.steps, document, held);
    const where = JSON.stringify(changes);
    original ??= document;
    expectSameFigures(document, original, where);
    expect(accepted, where).toHaveLength(1);
    expect(
      [...accepted, ...steps].flatMap(({ when = [] }) => when).filter((each) => !isTrue(each)),
      where,
    ).toEqual([]);
    const question = [lesson.ask, accepted[0].isTrue ? lesson.prediction.answer : accepted[0].answer];
    for (const step of steps) {
      shown.add(step.index);
      expect(withFigures(plainTextOf(step.text ?? question), document, step), where).not.toContain('(none');
    }
    expect(steps.at(-1).goal, where).toBeDefined();
    return allHold(last.goal, held);
  });
  expect(shown.size).toBe(lesson.steps.length);
  expect(solutions).not.toContainEqual([]);
  expect(solutions.some(([{ dial }]) => dialsIn(last.text).includes(dial))).toBe(true);
});

test('no step stacks the strips on the timeline, whose time axis differs', () => {
  const stacked = lessons.filter(({ steps }) =>
    steps.some(({ parts }) => ['data', 'timeline'].every((panel) => parts.panels.includes(panel))),
  );
  expect(stacked.map(({ title }) => title)).toEqual([]);
});

test('after the crash of the leader, another one is elected twice the failover-timeout later', () => {
  const { trace } = traceOf('detect a crash at once', [{ kind: 'value', dial: 'leader-fault', value: 1 }]);
  const [crashed, next] = trace.document.failovers.filter(({ electedAt }) => electedAt !== null);
  expect(crashed.promotedAt).toBeNull();
  // The counts of the split vote before it are out of date.
  expect(talliesAt(trace, next.tryAt - 1000).filter(({ label }) => label.startsWith('Votes'))).toEqual([]);
  expect(next).toMatchObject({ outcome: 'completed', epoch: crashed.epoch + 1 });
  expect(next.tryAt - crashed.tryAt).toBeGreaterThanOrEqual(20_000);
});

test('a frozen master applies the writes that have timed out, and a crashed one refuses them', () => {
  const [crashed, frozen] = [0, 1].map(
    (value) => traceOf('old master restarts', [{ kind: 'value', dial: 'master-fault', value }]).trace,
  );
  const errorsOf = ({ document }) => document.clients.find(({ name }) => name === 'pinned').refused;
  const keysAt = (t) => trackEntryAt(frozen.data.r1, t).snapshot.keys;
  expect(errorsOf(crashed)).not.toHaveProperty('TIMEOUT');
  expect(errorsOf(frozen)).not.toHaveProperty('REFUSED');
  expect(keysAt(30_100) - keysAt(29_900)).toBeGreaterThanOrEqual(errorsOf(frozen).TIMEOUT);
});

test('saving the keys is told before the writes that it costs', () => {
  const [before, after] = [[], [{ kind: 'value', dial: 'down-after', value: 2000 }]]
    .map((changes) => traceOf('container crash', changes).trace)
    .map((trace) => ({ trace, ...analysisWithoutNarration(trace.document) }));
  expect(compareOutcomes(before, after, 1000).now).toMatch(
    /^0 earlier keys lost instead of 1,000\. \d+ acknowledged/,
  );
});
