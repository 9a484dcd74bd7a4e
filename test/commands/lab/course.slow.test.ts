/** The built-in course: its order, and its answers and steps under every offered edit. */
import { expect, test } from 'vitest';
import { acceptedChoices, conditionsOf, withFigures } from '../../../src/commands/lab/lessonRun.ts';
import { allHold, timeSteps } from '../../../src/commands/lab/lessonSteps.ts';
import { isParameterName, parameterChoices } from '../../../src/commands/lab/parameters.ts';
import { PLACEHOLDER, plainTextOf } from '../../../src/commands/lab/richText.ts';
import { heldConditionsOf } from '../../../src/commands/lab/runView.ts';
import { applyChanges } from '../../../src/commands/lab/scenarioChanges.ts';
import { simulate } from '../../../src/simulation/run/simulate.ts';
import { course, laterTermsIn, textOf } from './builtInCourse.ts';

const lessons = course.filter((each) => !('layout' in each));

test('there are five chapters, and each but the first ends with an exercise', () => {
  const lastOfEach = course.filter(({ chapter }, index) => chapter !== course[index + 1]?.chapter);
  expect(lastOfEach.map((each) => 'layout' in each)).toEqual([false, true, true, true, true]);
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
