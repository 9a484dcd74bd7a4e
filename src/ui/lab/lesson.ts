/** A lesson is a Markdown file that names its scenario: a question, a few predictions to choose from, and what to make of the answer. */
import { dirname, join } from 'node:path';
import * as z from 'zod';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import { addError, inputError, type Problems, startOf, throwErrors } from '../../util/parsing/problems.ts';
import { readYamlText } from '../../util/parsing/source.ts';
import { check } from '../../util/parsing/validate.ts';
import { childText, readYaml, type YamlNode } from '../../util/parsing/yamlTree.ts';
import { DIALS, isDial } from './dials.ts';
import type { PlayedExhibit, Prediction } from './exhibit.ts';
import { momentMs } from './moments.ts';
import { withoutSecrets } from './withoutSecrets.ts';

const moment = z
  .string()
  .refine((text) => momentMs(text) !== null, { error: 'a moment is expected, such as -0.5s or 12s' });

const headSchema = z.strictObject({
  scenario: z.string(),
  seed: z.coerce.number().int().min(0).optional(),
  from: moment.optional(),
  to: moment.optional(),
  at: moment.optional(),
});

/** `- [x] true` and `- [ ] false`. */
const CHOICE = /^- \[([ x])\] (.+)$/;

interface Parts {
  readonly head: YamlNode;
  readonly title: string;
  readonly ask: string;
  readonly prediction: Prediction | null;
}

function partsOf(text: string, file: string): Parts {
  const problems: Problems = [];
  const [, headText, body = ''] =
    /^---\n([\s\S]*?\n)---\n([\s\S]*)$/.exec(text.replaceAll('\r\n', '\n')) ?? [];
  if (headText === undefined) {
    addError(problems, startOf(file), 'the lesson names no scenario', {
      expected: 'lines between --- and ---, with scenario: <path>',
    });
    throw inputError(problems);
  }
  // One line above, so that positions are those of the file.
  const head = readYaml(`\n${headText}`, file, problems);
  if (head !== null) check(headSchema, head, problems);
  const firstLine = headText.split('\n').length + 2;
  const blocks = blocksOf(body);
  const title = blocks.find((block) => block.startsWith('# '))?.slice(2) ?? '';
  if (title === '')
    addError(problems, { ...startOf(file), line: firstLine }, 'the lesson has no question', {
      expected: '# Why does it take 6 seconds?',
    });
  for (const [, name] of body.matchAll(/\{([\w-]+)\}/g))
    if (!isDial(name!))
      addError(
        problems,
        { ...startOf(file), line: lineOf(text, `{${name}}`) },
        'there is no such value to change',
        {
          found: `{${name}}`,
          expected: Object.keys(DIALS).join(', '),
        },
      );
  throwErrors(problems);
  const choices = blocks.findIndex((block) => CHOICE.test(block.split('\n')[0]!));
  const asked = blocks.slice(0, choices < 0 ? undefined : choices).filter((block) => !block.startsWith('# '));
  const prediction = choices < 0 ? null : predictionOf(blocks[choices]!, blocks.slice(choices + 1));
  return { head: head!, title, ask: asked.map(unfolded).join(' '), prediction };
}

const blocksOf = (text: string) => text.trim().split(/\n\s*\n/);
const unfolded = (block: string) => block.replaceAll(/\s*\n\s*/g, ' ');
const lineOf = (text: string, piece: string) => text.slice(0, text.indexOf(piece)).split('\n').length;

function predictionOf(list: string, after: readonly string[]): Prediction {
  const choices = list.split('\n').flatMap((line) => {
    const [, mark, text] = CHOICE.exec(line) ?? [];
    return text === undefined ? [] : [{ text, isTrue: mark === 'x' }];
  });
  return { choices, answer: after.map(unfolded).join(' ') };
}

/** Reads a lesson, and the scenario that it names by `prepare`. */
export function loadLesson(file: string, prepare: (path: string) => PreparedRun): PlayedExhibit {
  const opened = readYamlText(file);
  if ('error' in opened) {
    const problems: Problems = [];
    addError(problems, startOf(file), opened.error, { expected: 'a readable text file', hint: opened.hint });
    throw inputError(problems);
  }
  const { head, title, ask, prediction } = partsOf(opened.text, file);
  const prepared = withoutSecrets(prepare(join(dirname(file), childText(head, 'scenario')!)));
  const at = (key: string) => momentMs(childText(head, key) ?? '');
  const [from, to] = [at('from'), at('to')];
  return {
    title,
    ask,
    prediction,
    prepared,
    seed: Number(childText(head, 'seed') ?? 1),
    view: from === null || to === null ? null : [from, to],
    at: at('at') ?? -500,
    changes: [],
  };
}
