/** Warns a teacher where a lesson does not fit its scenario or its runs. */

import { cartesianProduct, uniq } from 'es-toolkit';
import type { RunDocument } from '../domain/runResult/runDocument.ts';
import type { PreparedRun } from '../domain/scenario/preparedRun.ts';
import type { Scenario } from '../domain/scenario/scenario.ts';
import { unlessInputError } from '../util/parsing/diagnostic.ts';
import { addWarning, type Problems } from '../util/parsing/problems.ts';
import { formatList } from '../util/text/format.ts';
import { applyChanges } from './changedRun.ts';
import type { SimulatedInput } from './labInput.ts';
import type { LessonBody, Placeholder } from './lessonBody.ts';
import { acceptedChoices, conditionsOf, FIGURES, isFigureName } from './lessonRun.ts';
import { allHold, timeSteps } from './lessonSteps.ts';
import { isParameterName, PARAMETERS, type ParameterName, parameterChoices } from './parameters.ts';
import { PLACEHOLDER, plainTextOf } from './richText.ts';
import { heldConditionsOf } from './runView.ts';
import type { ValueChange } from './scenarioChanges.ts';

export type LessonSimulator = (prepared: PreparedRun, seed: number) => { readonly document: RunDocument };

/** With more combinations of values, a goal is not checked. */
const MAX_COMBINATIONS = 300;

function warnOfPlaceholder({ name, position }: Placeholder, reason: string, warnings: Problems): void {
  addWarning(warnings, position, `{${name}} does not apply, because ${reason}`, {
    hint: 'docs/reference/lessons.md says what each placeholder needs',
  });
}

/** `scenario` is null for an exercise, which has no run. */
export function warnOfUnusablePlaceholders(
  { placeholders }: LessonBody,
  scenario: Scenario | null,
  warnings: Problems,
): void {
  for (const each of placeholders) {
    if (scenario === null) warnOfPlaceholder(each, 'an exercise has no placeholders', warnings);
    else if (isParameterName(each.name) && PARAMETERS[each.name].read(scenario) === null)
      warnOfPlaceholder(each, 'the scenario has no such value to edit', warnings);
  }
}

/** Of the texts that the lesson's own run shows. */
function warnOfEmptyFigures(
  input: SimulatedInput,
  body: LessonBody,
  run: RunDocument,
  held: string[],
  warnings: Problems,
): void {
  const question = [body.ask, body.answer, body.choices.map(({ text }) => text)];
  const shown = input.steps!.length === 0 ? [{ text: null, index: -1 }] : timeSteps(input.steps!, run, held);
  for (const { text, index, ...moment } of shown) {
    const fromLine = text === null ? 0 : body.steps[index]!.position.line;
    const names = uniq([...plainTextOf(text ?? question).matchAll(PLACEHOLDER)].map(([, name]) => name!));
    for (const name of names.filter(
      (each) => isFigureName(each) && FIGURES[each](run, moment) === undefined,
    )) {
      const own = body.placeholders.find((each) => each.name === name && each.position.line >= fromLine);
      if (own !== undefined) warnOfPlaceholder(own, "the lesson's own run has none at this point", warnings);
    }
  }
}

export function warnOfUnclearAnswer({ choices }: LessonBody, warnings: Problems): void {
  const texts = choices.map(({ text }) => plainTextOf(text));
  for (const { position } of choices.filter((_, index) => texts.indexOf(texts[index]!) < index))
    addWarning(warnings, position, 'an earlier choice has the same text, so this one counts as that');
  if (choices.length === 0 || choices.some(({ isTrue }) => isTrue)) return;
  addWarning(warnings, choices[0]!.position, 'the question has no answer', {
    expected: '[x] on the right choice',
  });
}

function warnOfWrongMarks(
  { prediction }: SimulatedInput,
  { choices }: LessonBody,
  held: string[],
  warnings: Problems,
): void {
  const accepted = prediction === null ? [] : acceptedChoices(prediction, held, true);
  for (const [index, { isTrue, position }] of choices.entries()) {
    if (isTrue === accepted.includes(index)) continue;
    const message = `the conditions make this choice ${isTrue ? 'wrong' : 'right'} in the lesson's own run`;
    addWarning(warnings, position, message, { expected: '[x] on the choice whose conditions hold' });
  }
}

/** Those with the fewest edits come first. Null if there are too many. */
function combinationsOf(dials: readonly ParameterName[], scenario: Scenario): ValueChange[][] | null {
  const options = dials.map((dial) =>
    parameterChoices(dial, scenario).map((value): ValueChange => ({ kind: 'value', dial, value })),
  );
  if (options.reduce((count, { length }) => count * length, 1) > MAX_COMBINATIONS) return null;
  return cartesianProduct(...options)
    .map((values) => values.filter(({ dial, value }) => value !== PARAMETERS[dial].read(scenario)))
    .sort((a, b) => a.length - b.length);
}

function warnOfUnreachableGoals(
  input: SimulatedInput,
  body: LessonBody,
  simulate: LessonSimulator,
  warnings: Problems,
): void {
  const { prepared, seed, steps = [] } = input;
  const names = uniq(body.placeholders.map(({ name }) => name));
  const dials = names
    .filter(isParameterName)
    .filter((dial) => PARAMETERS[dial].read(prepared.scenario) !== null);
  const combinations = combinationsOf(dials, prepared.scenario);
  if (combinations === null) return;
  const open = new Set([...steps.keys()].filter((index) => steps[index]!.goal !== undefined));
  for (const changes of combinations) {
    if (open.size === 0) return;
    const changed = unlessInputError(() => applyChanges(prepared, changes));
    const run = changed && unlessInputError(() => simulate(changed, seed).document);
    if (!changed || !run) continue;
    const held = heldConditionsOf(conditionsOf(input), run, changed.scenario);
    for (const { index, goal } of timeSteps(steps, run, held)) if (allHold(goal, held)) open.delete(index);
  }
  const edits =
    dials.length === 0
      ? 'the lesson has no value to edit'
      : `no values of ${formatList(dials.map((dial) => `{${dial}}`))} meet it`;
  for (const index of open) {
    const { position } = body.steps[index]!.lists.find(({ key }) => key === 'goal')!;
    addWarning(warnings, position, `this goal cannot be reached: ${edits}`, {
      hint: 'relax the goal, or add the placeholder of a setting that it depends on',
    });
  }
}

/** A step that the lesson's own run does not reach is shown as text. */
export function checkedAgainstRuns(
  input: SimulatedInput,
  body: LessonBody,
  simulate: LessonSimulator,
  warnings: Problems,
): SimulatedInput {
  const run = simulate(input.prepared, input.seed).document;
  const held = heldConditionsOf(conditionsOf(input), run, input.prepared.scenario);
  warnOfWrongMarks(input, body, held, warnings);
  const reached = new Set(timeSteps(input.steps!, run, held, true).map(({ index }) => index));
  const steps = input.steps!.map((step, index) => {
    if (reached.has(index) || !allHold(step.when, held)) return step;
    const { position, wholeText } = body.steps[index]!;
    addWarning(warnings, position, 'the run does not reach this step, so it is shown as text', {
      expected: 'an event or time between the previous step and the end of the run',
      hint: 'sentinelsim run SCENARIO --json lists the events and their nodes',
    });
    return { ...step, at: null, text: wholeText };
  });
  const checked = { ...input, steps };
  warnOfEmptyFigures(checked, body, run, held, warnings);
  warnOfUnreachableGoals(checked, body, simulate, warnings);
  return checked;
}
