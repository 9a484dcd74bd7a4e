/**
 * Loads a lesson: a Markdown file with front matter that names a scenario, then a question, answer choices,
 * an explanation and steps. An exercise has a `goal` and a solution instead.
 */

import { basename, dirname, resolve } from 'node:path';
import * as z from 'zod';
import type { PreparedRun } from '../domain/scenario/preparedRun.ts';
import { targetFrom } from '../util/parsing/examples.ts';
import { addError, fileStart, type Problems, throwIfErrors, toInputError } from '../util/parsing/problems.ts';
import { requireText } from '../util/parsing/readFiles.ts';
import { validateYaml } from '../util/parsing/validateYaml.ts';
import { child, childText, readYaml, type YamlNode } from '../util/parsing/yamlTree.ts';
import { exampleNameOf } from '../util/text/exampleNames.ts';
import type { LayoutInput, SimulatedInput } from './labInput.ts';
import { layoutOfScenario } from './layout/layoutScenario.ts';
import { readArrows } from './lessonArrows.ts';
import { type LessonBody, parseLessonBody } from './lessonBody.ts';
import {
  checkedAgainstRuns,
  type LessonSimulator,
  warnOfUnclearAnswer,
  warnOfUnusablePlaceholders,
} from './lessonChecks.ts';
import { readConditions } from './lessonConditions.ts';
import type { LessonStep } from './lessonSteps.ts';
import { parseTimeMs } from './parseTime.ts';
import { type PartList, readPartLists } from './partLists.ts';
import { PART_KEYS, type VisibleParts } from './visibleParts.ts';

const timeSchema = z
  .string()
  .refine((text) => parseTimeMs(text) !== null, { error: 'expected a time, such as -0.5s or 12s' });

const countSchema = z.coerce.number().int().min(0).optional();

const namesSchema = z.union([z.string(), z.array(z.string())]).optional();

const frontMatterSchema = z.strictObject({
  scenario: z.string(),
  chapter: z.union([z.string(), z.number()]).optional(),
  order: countSchema,
  seed: countSchema,
  from: timeSchema.optional(),
  to: timeSchema.optional(),
  at: timeSchema.optional(),
  nodes: namesSchema,
  messages: namesSchema,
  panels: namesSchema,
  goal: z
    .strictObject({
      recommended: z.boolean().optional(),
      minSites: countSchema,
      maxHosts: countSchema,
      minReplicasToWrite: countSchema,
      maxDowntime: timeSchema.optional(),
      splitVote: z.boolean().optional(),
    })
    .optional(),
});

interface ParsedLesson extends LessonBody {
  readonly head: YamlNode;
}

/** The front matter, with a line for each empty one above it, and the body. Empty if there is no front matter. */
export function splitFrontMatter(text: string): string[] {
  const [, above, head, body] =
    /^(\n*)---\n([\s\S]*?\n)---\n([\s\S]*)$/.exec(text.replaceAll(/[ \t\r]+$/gm, '')) ?? [];
  return head === undefined ? [] : [above + head, body!];
}

function parseLesson(text: string, file: string, problems: Problems): ParsedLesson {
  const [frontMatterText, markdown = ''] = splitFrontMatter(text);
  if (frontMatterText === undefined) {
    addError(problems, fileStart(file), 'the lesson has no front matter', {
      expected: 'a line scenario: <path> between two --- lines, at the top of the file',
    });
    throw toInputError(problems);
  }
  // The leading newline replaces the `---` line, so that line numbers match the file.
  const head = readYaml(`\n${frontMatterText}`, file, problems);
  if (head !== null) validateYaml(frontMatterSchema, head, problems);
  const firstLine = frontMatterText.split('\n').length + 2;
  const isExercise = head !== null && child(head, 'goal') !== undefined;
  const body = parseLessonBody('\n'.repeat(firstLine - 1) + markdown, file, isExercise, problems);
  if (body.title === '')
    addError(problems, { ...fileStart(file), line: firstLine }, 'the lesson has no title', {
      expected: 'a heading, such as # Why does a failover take 6 seconds?',
    });
  throwIfErrors(problems);
  return { ...body, head: head! };
}

function partListsOf(head: YamlNode): PartList[] {
  return PART_KEYS.flatMap((key) => {
    const node = child(head, key);
    if (node === undefined) return [];
    const names = (node.kind === 'list' ? node.items : [node]).map((each) =>
      each.kind === 'scalar' ? each.text : '',
    );
    return { key, value: names.join(), position: node.at };
  });
}

/** The question has no lists of its own, so it keeps the picture of the step before it. */
function withParts(
  steps: LessonBody['steps'],
  defaults: VisibleParts,
  { scenario }: PreparedRun,
  warnings: Problems,
): LessonStep[] {
  let previous = defaults;
  return steps.map(({ text, at, lists }) => {
    if (text === null) return { text, at, parts: previous };
    const { parts, rejected } = readPartLists(lists, defaults, scenario, warnings);
    previous = parts;
    const { rejected: unread, ...conditions } = readConditions(lists, scenario, warnings);
    const { rejected: unknown, ...arrows } = readArrows(lists, text, scenario, warnings);
    const content = [...rejected, ...unread, ...unknown].map((list) => list.text);
    return {
      text: content.length === 0 ? text : [text, { tag: 'ul', content }],
      at,
      parts,
      ...arrows,
      ...conditions,
    };
  });
}

function exerciseOf(
  { title, ask, solution }: ParsedLesson,
  goal: YamlNode,
  { scenario }: PreparedRun,
): LayoutInput {
  const layout = layoutOfScenario(scenario);
  const problems: Problems = [];
  if (layout === null)
    addError(problems, goal.at, 'the editor cannot show the scenario of this exercise', {
      expected: 'one master, monitored by at least one Sentinel',
    });
  if (solution.length === 0)
    addError(problems, goal.at, 'the exercise has no solution', {
      expected: 'a heading ## Solution, followed by text',
    });
  throwIfErrors(problems);
  const countOf = (key: string) => (child(goal, key) === undefined ? null : Number(childText(goal, key)));
  const exercise = {
    minSites: countOf('minSites'),
    maxHosts: countOf('maxHosts'),
    minReplicasToWrite: countOf('minReplicasToWrite'),
    maxDowntimeMs: parseTimeMs(childText(goal, 'maxDowntime') ?? ''),
    ...(childText(goal, 'recommended')?.toLowerCase() === 'true' && { isRecommended: true }),
    ...(childText(goal, 'splitVote')?.toLowerCase() === 'true' && { hasSplitVote: true }),
    solution,
  };
  return { title, ask, layout: layout!, exercise };
}

/** Reads a lesson file and loads its scenario with `prepare`. With `simulate`, it checks the answer and the steps. */
export function loadLesson(
  file: string,
  prepare: (path: string) => PreparedRun,
  simulate?: LessonSimulator,
  warnings: Problems = [],
): SimulatedInput | LayoutInput {
  const lesson = parseLesson(requireText(file, 'a readable text file'), file, warnings);
  const { head, title, ask, answer } = lesson;
  const prepared = prepare(targetFrom(dirname(file), childText(head, 'scenario')!));
  const goal = child(head, 'goal');
  const [chapter, order] = [childText(head, 'chapter'), childText(head, 'order')];
  const folder = resolve(dirname(file));
  const course = exampleNameOf(folder) ?? basename(folder);
  const place = { course, ...(chapter && { chapter }), ...(order && { order: Number(order) }) };
  warnOfUnusablePlaceholders(lesson, goal === undefined ? prepared.scenario : null, warnings);
  if (goal !== undefined) return { ...exerciseOf(lesson, goal, prepared), ...place };
  warnOfUnclearAnswer(lesson, warnings);
  const timeMsOf = (key: string) => parseTimeMs(childText(head, key) ?? '');
  const [from, to] = [timeMsOf('from'), timeMsOf('to')];
  const seed = Number(childText(head, 'seed') ?? 1);
  const startAt = timeMsOf('at') ?? -500;
  const steps = lesson.steps.map((step, index) => (index === 0 ? { ...step, at: step.at ?? startAt } : step));
  const choices = lesson.choices.map(({ text, isTrue, answer, lists }) => {
    const { when } = readConditions(lists, prepared.scenario, warnings);
    return { text, isTrue, ...(when && { when, ...(answer && { answer }) }) };
  });
  const { parts } = readPartLists(partListsOf(head), {}, prepared.scenario, warnings);
  const input: SimulatedInput = {
    title,
    ...place,
    ask,
    steps: withParts(steps, parts, prepared, warnings),
    parts,
    prediction: choices.length === 0 ? null : { choices, answer },
    prepared,
    seed,
    view: from === null || to === null ? null : [from, to],
    at: lesson.steps[0]?.at == null ? startAt : null,
    changes: [],
  };
  return simulate === undefined ? input : checkedAgainstRuns(input, lesson, simulate, warnings);
}
