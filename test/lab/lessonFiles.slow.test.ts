import { readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { expect, test } from 'vitest';
import { applyChanges } from '../../src/lab/changedRun.ts';
import { lessonFilesIn, loadCourse } from '../../src/lab/course.ts';
import type { SimulatedInput } from '../../src/lab/labInput.ts';
import { loadLesson } from '../../src/lab/lesson.ts';
import { acceptedChoices, conditionsOf } from '../../src/lab/lessonRun.ts';
import { timeSteps } from '../../src/lab/lessonSteps.ts';
import { parameterChoices } from '../../src/lab/parameters.ts';
import { plainTextOf } from '../../src/lab/richText.ts';
import { heldConditionsOf } from '../../src/lab/runView.ts';
import { prepare } from '../../src/load/prepare.ts';
import { simulate } from '../../src/simulation/run/simulate.ts';
import { formatDiagnostic } from '../../src/util/parsing/diagnostic.ts';
import { writeFiles } from '../support/inputFiles.ts';
import { temporaryFolder } from '../support/temporaryFolder.ts';

const HEAD = '---\nscenario: example:master-kill\n---\n# Why?\n';

function load(body: string, warnings = [], keys = '') {
  const file = join(temporaryFolder(), 'mine.md');
  writeFileSync(file, HEAD.replace('\n', `\n${keys}`) + body);
  return loadLesson(file, prepare, simulate, warnings) as SimulatedInput;
}

test('the question keeps its place between the steps', () => {
  const { steps } = load(
    '## Steps\n1. One\n\nWho?\n\n- [x] s1\n\n## Steps\n1. At `+sdown on s2`: Two `{tag}`',
  );
  expect(steps.map(({ at, text }) => [at, text && plainTextOf(text)])).toEqual([
    [-500, 'One'],
    [null, null],
    [{ event: '+sdown', node: 's2' }, 'Two {tag}'],
  ]);
});

test.each([
  ['+odwn', /mine\.md:7:1: warning: unknown event[\s\S]+\+odown/],
  ['+sdown on s9', /mine\.md:7:1: warning: the run does not reach/],
  ['1s', /mine\.md:7:1: warning: the run does not reach/],
])('a step at %s after one at 2s is text, with a warning', (at, message) => {
  const warnings = [];
  const { steps } = load(`## Steps\n1. At \`2s\`: One\n2. At \`${at}\`: Two`, warnings);
  expect([steps[1].at, plainTextOf(steps[1].text)]).toEqual([null, `At ${at}: Two`]);
  expect(warnings.map((each) => formatDiagnostic(each))).toEqual([expect.stringMatching(message)]);
});

test.each([
  [
    'A hello\n   - arrows: ping to r1 r2, vote from {node}',
    [
      { topic: 'PING', to: ['r1', 'r2'] },
      { topic: 'vote', from: ['{node}'] },
    ],
  ],
  ['A hello\n   - arrows: none', []],
  ['s1 sends `REPLICAOF NO ONE`', [{ topic: 'promotion', isImplied: true }]],
  ['Nothing is sent', undefined],
])('the step %j names its messages', (step, arrows) => {
  expect(load(`## Steps\n1. ${step}`).steps[0].arrows).toEqual(arrows);
});

test('a step overrides what the front matter shows, and the question keeps the picture before it', () => {
  const { steps } = load(
    '## Steps\n1. One\n   - nodes: r1, `app`\n   - panels: none\n\nWho?\n\n- [x] s1\n\n## Steps\n1. Two\n2. Three\n   - panels: all',
    [],
    'panels: [data, meters]\n',
  );
  const first = { nodes: ['r1', 'app'], panels: [] };
  expect(steps.map(({ parts }) => parts)).toEqual([first, first, { panels: ['data', 'meters'] }, {}]);
  expect(plainTextOf(steps[0].text)).toBe('One');
});

test.each([
  ['nodes: r9', 'r1'],
  ['arrows: helo', 'hello'],
  ['arrows: PING to r9', 'r1'],
  ['messages: hearbeats', 'heartbeats'],
  ['panels: three of them', 'timeline'],
])('the list "%s" stays text, with a warning', (list, known) => {
  const warnings = [];
  const [{ parts, text }] = load(`## Steps\n1. One\n   - ${list}`, warnings).steps;
  expect([parts, plainTextOf(text)]).toEqual([{}, `One${list}`]);
  expect(formatDiagnostic(warnings[0])).toMatch(
    new RegExp(`mine.md:7:1: warning: unknown name.+${known}`, 's'),
  );
});

test('choices under the heading Steps are a question', () => {
  expect(load('## Steps\n\n- [x] two\n- [ ] three').prediction.choices).toHaveLength(2);
});

test('a course has the lessons of a folder in numeric order, and refuses equal titles', () => {
  const folder = temporaryFolder();
  writeFileSync(join(folder, 'README.md'), '# Notes');
  expect(lessonFilesIn(folder)).toEqual([]);
  for (const name of ['10-b.md', '2-a.md']) writeFileSync(join(folder, name), HEAD);
  const files = lessonFilesIn(folder);
  expect(files.map((file) => basename(file))).toEqual(['2-a.md', '10-b.md']);
  expect(() => loadCourse(files, (file) => loadLesson(file, prepare))).toThrow(/10-b\.md.*same title/);
});

test('an invalid condition has no effect on a choice or a step, and gets a warning', () => {
  const warnings = [];
  const { prediction, steps } = load(
    'Who?\n\n- [x] s1\n  - when: it rains\n\n  Wet.\n\n## Steps\n1. One\n   - goal: have fun',
    warnings,
  );
  expect(prediction.choices).toEqual([{ text: ['s1'], isTrue: true }]);
  expect(steps[1].goal).toBeUndefined();
  expect(plainTextOf(steps[1].text)).toContain('goal: have fun');
  expect(warnings.map(({ found }) => found)).toEqual(['it rains', 'have fun']);
});

test('a key of a step may have capitals, and an empty line may precede the front matter', () => {
  const file = join(temporaryFolder(), 'mine.md');
  writeFileSync(file, `\n${HEAD}## Steps\n1. One\n   - When : no failover\n2. At \`+odwn\`: Two`);
  const warnings = [];
  expect(loadLesson(file, prepare, simulate, warnings).steps[0].when).toMatchObject([
    { text: 'no failover' },
  ]);
  expect(warnings).toMatchObject([{ at: { line: 9 } }]);
});

test.each([
  '## Steps\n1. One\n   - wen: no failover',
  '## Steps\n1. One\n   when: no failover',
  '- [x] Yes\n- when: no failover',
  '## Stepps\n1. At `2s`: One',
  '- [] No\n- [x] Yes',
])('%j gets a warning, because it has no effect', (body) => {
  const warnings = [];
  load(body, warnings);
  expect(warnings).toMatchObject([{ message: expect.stringContaining('shown as text') }]);
});

test('a course names a file that is left out, although it names a scenario', () => {
  const folder = temporaryFolder();
  writeFileSync(join(folder, 'a.md'), HEAD);
  writeFileSync(join(folder, 'b.md'), `<!-- draft -->\n${HEAD}`);
  writeFileSync(join(folder, 'README.md'), `\`\`\`\n${HEAD}\`\`\`\n`);
  const warnings = [];
  expect(lessonFilesIn(folder, warnings).map((file) => basename(file))).toEqual(['a.md']);
  expect(warnings.map(({ at }) => basename(at.file))).toEqual(['b.md']);
});

test.each([
  ['| a | b |\n|---|---|\n| 1 | 2 |', 'a table'],
  ['![map](https://example.org/a.png)', 'an image'],
  ['<b>bold</b>', 'HTML'],
  ['~~old~~', 'strikethrough'],
  ['[next](2.md)', 'a link without http(s)'],
  ['Note[^1]', 'a footnote'],
])('%j is not rendered, and gets a warning unless it is code', (body, kind) => {
  const warnings = [];
  load(`${body}\n\n\`\`\`\n${body}\n\`\`\``, warnings);
  expect(warnings).toMatchObject([{ message: `a lesson does not render ${kind}`, at: { line: 5 } }]);
});

test.each([
  ['The clocks jump by {clock-jump}.', 6, '{clock-jump} does not apply'],
  ['It is {time}.', 6, '{time} does not apply'],
  ['Well?\n\n- [ ] Yes\n- [ ] No', 8, 'the question has no answer'],
  [
    '## Steps\n\n1. It is {down-after}.\n   - goal: downtime within 100ms',
    9,
    'no values of {down-after} meet it',
  ],
  ['## Steps\n\n1. Try it.\n   - goal: downtime within 3s', 9, 'the lesson has no value to edit'],
])('%j gets a warning with its line', (body, line, text) => {
  const warnings = [];
  load(`\n${body}`, warnings);
  expect(warnings).toMatchObject([{ at: { line }, message: expect.stringContaining(text) }]);
});

test('a placeholder in a title, and each lesson that is left out of a course, get a warning', () => {
  const folder = writeFiles({
    'a.md': HEAD.replace('Why', '{quorum}'),
    'b.md': '# Plain?\n',
    'more/c.md': HEAD,
  });
  const warnings = [];
  for (const file of lessonFilesIn(folder, warnings)) loadLesson(file, prepare, simulate, warnings);
  expect(warnings.map(({ at }) => `${basename(at.file)}:${at.line}`)).toEqual(['b.md:1', 'c.md:1', 'a.md:4']);
});

test('the sample of the manual has all its steps, and one answer, with every value', () => {
  const file = join(temporaryFolder(), 'sample.md');
  writeFileSync(file, /```markdown\n(.*?)```/s.exec(readFileSync('docs/teaching.md', 'utf8'))[1]);
  const lesson = loadLesson(file, prepare);
  for (const value of parameterChoices('down-after', lesson.prepared.scenario)) {
    const prepared = applyChanges(lesson.prepared, [{ kind: 'value', dial: 'down-after', value }]);
    const { document } = simulate(prepared, 1);
    const held = heldConditionsOf(conditionsOf(lesson), document, prepared.scenario);
    expect(timeSteps(lesson.steps, document, held), `${value}`).toHaveLength(5);
    expect(acceptedChoices(lesson.prediction, held, false), `${value}`).toHaveLength(1);
  }
});
