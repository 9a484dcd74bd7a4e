/** Tests the text of explanations and of the event glossary, and the errors for invalid input. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { EVENTS } from '../../models/events.ts';
import { glossaryText } from '../../src/cli/explanation/eventGlossary.ts';
import { explanationText } from '../../src/cli/explanation/explanationText.ts';
import { explainDocument, explainRun } from '../../src/explain/explain.ts';
import { explainableRun, runDocumentSchema } from '../../src/input/runResults/explainableRun.ts';
import { readRunDocument } from '../../src/input/runResults/readRunDocument.ts';
import { prepare } from '../../src/load/prepare.ts';
import { simulate } from '../../src/simulation/run/simulate.ts';
import { createPaint } from '../../src/util/text/terminalColours.ts';
import { RECORDED_CLUSTERS, readRecordings } from '../conformance/recordings.ts';
import { temporaryFolder } from '../support/temporaryFolder.ts';
import { expectGolden } from './expectGolden.ts';
import { OBSTACLE_SCENARIOS } from './explainScenarios.ts';
import { runExplain } from './runExplain.ts';

const plain = createPaint(false);

it.each([
  'two of five votes',
  'no quorum',
  'master loads',
  'reboot within down-after',
  'replica cut off from the master for long',
  'tilt',
  'a box without power',
  'a full disk',
  'no auth-pass',
  'two Sentinels, one dead',
])('%s: matches the golden text', (name) => {
  expectGolden(
    name.replaceAll(/[ ,]+/g, '-'),
    explanationText(explainRun(OBSTACLE_SCENARIOS[name]!(), 1), plain),
  );
});

it('redis-ha: matches the golden text', () => {
  const prepared = prepare('examples/redis-ha');
  expectGolden('redis-ha', explanationText(explainRun(prepared, 1), plain));
});

it.each(['two-sentinels-down', 'partition-master-with-client', 'manual-failover'])(
  '%s, recorded: matches the golden text',
  (name) => {
    const run = explainableRun(runDocumentSchema.parse(readRecordings(name)[0]));
    expectGolden(`recorded-${name}`, explanationText(explainDocument(run), plain));
  },
);

it.each(RECORDED_CLUSTERS)('%s, recorded: explains every failover within 100 columns', (name) => {
  for (const recording of readRecordings(name)) {
    const run = explainableRun(runDocumentSchema.parse(recording));
    const explanation = explainDocument(run);
    const text = explanationText(explanation, plain);
    expect(text.split('\n').filter((line) => line.length > 100)).toEqual([]);
    expect(text).not.toMatch(/undefined|NaN|Infinity|\[object/);
    const completed = run.failovers.filter(({ promotedAt }) => promotedAt !== null).length;
    expect(explanation.findings.filter(({ kind }) => kind === 'failover').length).toBe(completed);
  }
});

it.each(Object.keys(OBSTACLE_SCENARIOS))(
  '%s: fits 100 columns, and colour does not change the text',
  (name) => {
    const explanation = explainRun(OBSTACLE_SCENARIOS[name]!(), 2);
    const text = explanationText(explanation, plain);
    expect(text.split('\n').filter((line) => line.length > 100)).toEqual([]);
    expect(text).not.toMatch(/undefined|NaN|Infinity|\[object/);
    // biome-ignore lint/suspicious/noControlCharactersInRegex: colour is what is removed.
    expect(explanationText(explanation, createPaint(true)).replace(/\x1b\[\d+m/g, '')).toBe(text);
    expect(JSON.parse(JSON.stringify(explanation))).toEqual(explanation);
  },
);

it('a run result read from a file gives the same finding, and lists what its events cannot show', () => {
  const prepared = OBSTACLE_SCENARIOS['two of five votes']!();
  const { document } = simulate(prepared, 1);
  const file = fileWith('run.json', JSON.stringify(document));
  const fromFile = explainDocument(readRunDocument(file, null).run);
  const simulated = explainRun(prepared, 1);
  expect(fromFile.basis).toBe('document');
  expect(fromFile.findings.map(({ title }) => title)).toContain(
    simulated.findings.find(({ kind }) => kind === 'no-failover')!.title,
  );
  expect(fromFile.findings[0]!.unknown.join()).toContain('the log does not show');
});

function fileWith(name: string, text: string): string {
  const file = join(temporaryFolder(), name);
  writeFileSync(file, text);
  return file;
}

it.each<[string, string, RegExp]>([
  [
    'no JSON',
    '{"schema": "sentinelsim/run/1",\n "events": [}',
    /run\.json:2:\d+: error: the file is not JSON/,
  ],
  ['an empty file', '', /run\.json:1:1: error: the file is not JSON/],
  [
    'another JSON',
    '{"topology": {}}',
    /run\.json:1:1: error: not a run result: schema[\s\S]*expected\s+run results/,
  ],
  [
    'an event without a time',
    '{"schema": "sentinelsim/run/1", "events": [{"t": "x", "node": "s1", "event": "+sdown"}]}',
    /run\.json:1:50: error: not a run result: events\[0\]\.t is invalid\n {2}expected\s+a value of type number/,
  ],
])('an invalid run result file (%s) gives a diagnostic with its position', (_, text, message) => {
  expect(() => readRunDocument(fileWith('run.json', text), null)).toThrow(message);
});

it('in a file with several runs --seed selects one, and an unknown seed is reported with the available ones', () => {
  const prepared = OBSTACLE_SCENARIOS['sleeping master']!();
  const lines = [3, 4].map((seed) => JSON.stringify(simulate(prepared, seed).document));
  const file = fileWith('runs.jsonl', `${lines.join('\n')}\n`);
  expect(readRunDocument(file, 4).run.seed).toBe(4);
  expect(readRunDocument(file, null)).toMatchObject({ of: 2, run: { seed: 3 } });
  expect(() => readRunDocument(file, 5)).toThrow(/no run with seed 5[\s\S]*seeds 3, 4/);
});

it('the glossary lists every event on one line within 100 columns, and can be filtered by a word', () => {
  const lines = glossaryText(100).split('\n');
  for (const name of Object.keys(EVENTS)) {
    expect(lines.filter((line) => line.startsWith(`  ${name} `))).toHaveLength(1);
  }
  expect(lines.filter((line) => line.length > 100)).toEqual([]);
  expect(glossaryText(100, 'ODOWN').split('\n')).toHaveLength(3);
  expect(glossaryText(100, 'no such thing')).toBe('');
});

it('the explain command prints a scenario as text and JSON, prints the glossary, and rejects invalid arguments', () => {
  const { out } = runExplain('examples/scenarios/quick-restart.yaml', '--seed', '3', '--json');
  expect(JSON.parse(out)).toMatchObject({
    schema: 'sentinelsim/explanation/1',
    seed: 3,
    basis: 'simulation',
  });
  expect(runExplain('examples/scenarios/quick-restart.yaml').out).toContain('No failover.');
  expect(runExplain('--glossary').out).toContain('+switch-master');
  expect(Object.keys(JSON.parse(runExplain('--glossary', 'odown', '--json').out))).toEqual([
    '+odown',
    '-odown',
  ]);
  expect(() => runExplain('--glossary', 'odwn')).toThrow('did you mean odown?');
  expect(() => runExplain()).toThrow('nothing to explain');
  expect(() => runExplain('no-such-file.json')).toThrow('No such file or directory');
});
