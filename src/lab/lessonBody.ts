/** Parses the Markdown of a lesson into its title, question, steps and solution. */

import type { List, ListItem, Nodes, RootContent } from 'mdast';
import { fromMarkdown } from 'mdast-util-from-markdown';
import { EVENTS } from '../../models/events.ts';
import type { Position } from '../util/parsing/diagnostic.ts';
import { addError, addWarning, fileStart, type Problems } from '../util/parsing/problems.ts';
import { typoSuggestion } from '../util/parsing/typoSuggestion.ts';
import { editDistance } from '../util/text/editDistance.ts';
import type { QuizOption } from './labInput.ts';
import { FIGURES, isFigureName } from './lessonRun.ts';
import type { LessonStep } from './lessonSteps.ts';
import { isParameterName, PARAMETERS } from './parameters.ts';
import { parseTimeMs } from './parseTime.ts';
import { PLACEHOLDER, plainTextOf, type RichElement, type RichText } from './richText.ts';
import { warnOfUnrenderedMarkdown } from './unrenderedMarkdown.ts';
import { PART_KEYS } from './visibleParts.ts';

const STEP_KEYS = [...PART_KEYS, 'arrows', 'when', 'goal'] as const;

/** An item such as `nodes: r1, app` or `when: no failover`, in a list under a step or choice. */
export interface KeyLine {
  readonly key: (typeof STEP_KEYS)[number];
  readonly value: string;
  readonly text: RichText;
  readonly position: Position;
}

export interface LessonBody {
  title: string;
  readonly ask: RichText[];
  readonly choices: (QuizOption & { readonly lists: readonly KeyLine[]; readonly position: Position })[];
  readonly answer: RichText[];
  readonly solution: RichText[];
  readonly steps: ParsedStep[];
  readonly placeholders: Placeholder[];
}

export interface Placeholder {
  readonly name: string;
  readonly position: Position;
}

interface ParsedStep extends LessonStep {
  readonly position: Position;
  readonly lists: readonly KeyLine[];
  /** The text with its leading time or event. */
  readonly wholeText: LessonStep['text'];
}

interface LessonSource {
  readonly file: string;
  readonly blocks: readonly RootContent[];
  readonly problems: Problems;
  readonly placeholders: Placeholder[];
}

const TAG_BY_TYPE: Partial<Record<Nodes['type'], RichElement['tag']>> = {
  paragraph: 'p',
  strong: 'b',
  emphasis: 'em',
  inlineCode: 'code',
  code: 'pre',
  listItem: 'li',
  blockquote: 'blockquote',
};

/** For a text that is read a second time, or is not shown. */
const quietly = (source: LessonSource): LessonSource => ({ ...source, problems: [], placeholders: [] });

function positionOf({ position }: Nodes, { file }: LessonSource, linesBelow = 0): Position {
  return { ...fileStart(file), line: position!.start.line + linesBelow };
}

function richTextOf(node: Nodes, source: LessonSource): RichText {
  if (node.type === 'definition') return [];
  if (node.type === 'text') {
    for (const { 0: found, 1: name, index } of node.value.matchAll(PLACEHOLDER)) {
      const position = positionOf(node, source, node.value.slice(0, index).split('\n').length - 1);
      source.placeholders.push({ name: name!, position });
      if (isParameterName(name!) || isFigureName(name!)) continue;
      addError(source.problems, position, 'unknown setting', {
        shown: found,
        expected: Object.keys({ ...PARAMETERS, ...FIGURES }).join(', '),
      });
    }
    return node.value.replaceAll('\n', ' ');
  }
  const leafText = 'value' in node ? node.value : 'alt' in node ? node.alt || 'image' : ' ';
  const content = 'children' in node ? node.children.map((each) => richTextOf(each, source)) : leafText;
  const link =
    'identifier' in node
      ? source.blocks.find((each) => each.type === 'definition' && each.identifier === node.identifier)
      : node;
  if (link !== undefined && 'url' in link) return { tag: 'a', href: link.url, content };
  if (node.type === 'heading') return { tag: 'p', content: { tag: 'b', content } };
  if (node.type === 'list')
    return node.ordered ? { tag: 'ol', start: node.start ?? 1, content } : { tag: 'ul', content };
  const tag = TAG_BY_TYPE[node.type];
  return tag === undefined ? content : { tag, content };
}

const inlinesOf = ({ children: [first] }: ListItem) => (first?.type === 'paragraph' ? first.children : []);

/** `- [x] correct` or `- [ ] wrong`. */
function isChoice(item: ListItem): boolean {
  const [first] = inlinesOf(item);
  return first?.type === 'text' && /^\[[ x]\] /i.test(first.value);
}

function choiceOf(item: ListItem, source: LessonSource): LessonBody['choices'][number] {
  const [first, ...rest] = inlinesOf(item).map((each) => richTextOf(each, source));
  const marked = plainTextOf(first!);
  const lists = takeKeyLines(item, ['when'], source);
  const answer = lists.length === 0 ? [] : item.children.slice(1).map((each) => richTextOf(each, source));
  const text = [marked.slice('[x] '.length), ...rest];
  return {
    text,
    isTrue: marked[1] !== ' ',
    ...(answer.length > 0 && { answer }),
    lists,
    position: positionOf(item, source),
  };
}

/** Removes a leading "At `+sdown on s1`:" or "At `2s`:" from the item, and returns its meaning. */
function takeStepTime(item: ListItem, source: LessonSource): LessonStep['at'] {
  const inlines = inlinesOf(item);
  const [word, code, rest] = inlines;
  if (word?.type !== 'text' || !/^at\s$/i.test(word.value) || code?.type !== 'inlineCode') return null;
  const [, offset = '0s', direction, trigger = code.value] =
    /^(\S+)\s+(before|after)\s+(.+)/.exec(code.value) ?? [];
  const offsetMs = parseTimeMs(offset);
  const [event = '', node = null] = trigger.split(/\s+on\s+/);
  const ms = parseTimeMs(code.value);
  if (ms === null && (offsetMs === null || !Object.hasOwn(EVENTS, event))) {
    addWarning(
      source.problems,
      positionOf(item, source),
      `unknown event ${event}, so this step is shown as text`,
      {
        expected: 'a time or an event, such as 2s, +odown, +sdown on s1 or 1s after +odown',
        hint: typoSuggestion(event, Object.keys(EVENTS)) || 'sentinelsim explain --glossary lists the events',
      },
    );
    return null;
  }
  inlines.splice(0, 2);
  if (rest?.type === 'text') rest.value = rest.value.replace(/^[:,]?\s*/, '');
  return ms ?? { event, node, ...(offsetMs && { offsetMs: direction === 'before' ? -offsetMs : offsetMs }) };
}

function keyLineOf(text: string): { readonly word: string; readonly value: string } {
  const [, word = '', value = ''] = /^([a-z]+) *:(.*)/is.exec(text) ?? [];
  return { word: word.toLowerCase(), value };
}

/** For a key that is misspelt, or is not in a nested list. `keys` are those that its place can have. */
function warnOfUnreadKey(node: Nodes, keys: readonly string[], source: LessonSource): void {
  const paragraph = node.type === 'listItem' ? node.children[0] : node;
  if (paragraph?.type !== 'paragraph') return;
  const text = paragraph.children.map((each) => ('value' in each ? each.value : '')).join('');
  for (const [linesBelow, line] of text.split('\n').entries()) {
    const { word } = keyLineOf(line.replace(/^[-*+] */, ''));
    const key = STEP_KEYS.find((each) => editDistance(word, each) <= 1 && word[0] === each[0]);
    if (key === undefined) continue;
    addWarning(
      source.problems,
      positionOf(paragraph, source, linesBelow),
      `${word}: is shown as text, and has no effect`,
      {
        expected: `"- ${key}: …" in a list that is indented below a step${key === 'when' ? ' or a choice' : ''}`,
        hint: keys.includes(key) && key !== word ? `did you mean ${key}?` : '',
      },
    );
  }
}

/** Removes the items such as `- nodes: r1, app` from the lists nested in a step, and returns them. */
function takeKeyLines(step: ListItem, keys: readonly KeyLine['key'][], source: LessonSource): KeyLine[] {
  const lists: KeyLine[] = [];
  for (const block of step.children) warnOfUnreadKey(block, keys, source);
  for (const block of step.children.filter((each) => each.type === 'list'))
    for (const item of block.children) {
      const text = richTextOf(item, quietly(source));
      const { word, value } = keyLineOf(plainTextOf(text));
      const key = keys.find((each) => each === word);
      if (key === undefined) {
        warnOfUnreadKey(item, keys, source);
        continue;
      }
      lists.push({ key, value, text, position: positionOf(item, source) });
      block.children = block.children.filter((each) => each !== item);
    }
  step.children = step.children.filter((each) => each.type !== 'list' || each.children.length > 0);
  return lists;
}

/** For a list that has the form of steps or choices, where neither is read. */
function warnOfUnreadSteps({ children }: List, source: LessonSource): void {
  const item = children.find((each) => isChoice(each) || /^(?:at `|\[ ?x? ?\])/i.test(markdownOf(each)));
  if (item !== undefined)
    addWarning(source.problems, positionOf(item, source), 'this list is shown as text', {
      expected:
        'steps directly below the heading ## Steps, and one list of choices that begin with "[ ] " or "[x] "',
    });
}

const markdownOf = (item: ListItem): string =>
  inlinesOf(item)
    .map((each) => (each.type === 'text' ? each.value : each.type === 'inlineCode' ? '`' : ' '))
    .join('');

/** A title names the lesson in the list and in the stored progress, so it cannot follow an edit. */
function titleOf(heading: RootContent, source: LessonSource): string {
  const own = quietly(source);
  const title = plainTextOf(richTextOf(heading, own));
  for (const { name, position } of own.placeholders)
    addWarning(
      source.problems,
      position,
      `{${name}} is shown as it is, because a title has no placeholders`,
      {
        hint: 'write the value, and move the placeholder to the text below',
      },
    );
  return title;
}

export function parseLessonBody(
  markdown: string,
  file: string,
  isExercise: boolean,
  problems: Problems,
): LessonBody {
  const blocks = fromMarkdown(markdown).children;
  warnOfUnrenderedMarkdown(blocks, file, problems);
  const placeholders: Placeholder[] = [];
  const source: LessonSource = { file, blocks, problems, placeholders };
  const body: LessonBody = {
    title: '',
    ask: [],
    choices: [],
    answer: [],
    solution: [],
    steps: [],
    placeholders,
  };
  const headingOf = (block?: RootContent) =>
    block?.type === 'heading' ? plainTextOf(richTextOf(block, quietly(source))) : '';
  const isStepList = (index: number, block = blocks[index]) =>
    !isExercise &&
    block?.type === 'list' &&
    !isChoice(block.children[0]!) &&
    /^steps:?$/i.test(headingOf(blocks[index - 1]));
  let section = body.ask;
  let questionIndex = -1;
  for (const [index, block] of blocks.entries()) {
    if (block.type === 'definition' || isStepList(index + 1)) continue;
    if (block.type === 'heading' && block.depth === 1 && body.title === '')
      body.title = titleOf(block, source);
    else if (isExercise && /^solution:?$/i.test(headingOf(block))) section = body.solution;
    else if (block.type === 'list' && isStepList(index))
      for (const item of block.children) {
        const lists = takeKeyLines(item, STEP_KEYS, source);
        const wholeText = item.children.map((each) => richTextOf(each, quietly(source)));
        const at = takeStepTime(item, source);
        const text = item.children.map((each) => richTextOf(each, source));
        body.steps.push({ at, text, wholeText, lists, position: positionOf(item, source) });
      }
    else if (block.type === 'list' && section === body.ask && isChoice(block.children[0]!)) {
      body.choices.push(...block.children.filter(isChoice).map((item) => choiceOf(item, source)));
      questionIndex = body.steps.length;
      section = body.answer;
      // Markdown joins a list that begins the explanation to the choices.
      const children = block.children.filter((item) => !isChoice(item));
      for (const item of children) warnOfUnreadKey(item, [], source);
      if (children.length > 0) section.push(richTextOf({ ...block, children }, source));
    } else {
      if (block.type === 'list') warnOfUnreadSteps(block, source);
      section.push(richTextOf(block, source));
      if (questionIndex < 0) questionIndex = body.steps.length;
    }
  }
  if (body.steps.length > 0 && questionIndex >= 0)
    body.steps.splice(questionIndex, 0, {
      text: null,
      wholeText: null,
      lists: [],
      at: null,
      position: fileStart(file),
    });
  return body;
}
