import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import type { CompareRequest } from '../../../src/addons/compare/arguments.ts';
import { compareCommand } from '../../../src/addons/compare/command.ts';
import { UsageError } from '../../../src/cli/usageError.ts';
import { prepare } from '../../../src/load/prepare.ts';
import { parseArguments } from '../../../src/main.ts';
import { simulate } from '../../../src/simulation/run/simulate.ts';
import { InputError } from '../../../src/util/parsing/diagnostic.ts';
import { readRecordings, scenarioText } from '../../conformance/recordings.ts';
import { commandHost } from '../../support/commandHost.ts';
import { temporaryFolder } from '../../support/temporaryFolder.ts';

const folder = temporaryFolder();

function write(name: string, content: unknown): string {
  const path = join(folder, name);
  writeFileSync(path, typeof content === 'string' ? content : JSON.stringify(content));
  return path;
}

const recordings = readRecordings('replica-kill');
const scenario = write('replica-kill.yaml', scenarioText(recordings[0]!));
const real = write('real.json', recordings);

async function compare(files: readonly string[], changes: Partial<CompareRequest> = {}) {
  const host = commandHost();
  const request = parseArguments(['compare', ...files, scenario, '--runs', '20']) as CompareRequest;
  return { status: await compareCommand({ ...request, ...changes }, host), ...host.printed };
}

async function errorMessageFor(content: unknown): Promise<string> {
  const failure = await compare([write('bad.json', content)]).catch((error: unknown) => error);
  expect(failure).toBeInstanceOf(InputError);
  return (failure as InputError).message.replaceAll(folder, '');
}

describe('sentinelsim compare, recordings of a replica kill', () => {
  test('exits 0 with a short summary within 100 columns if all measures agree', async () => {
    const { status, out, err } = await compare([real]);
    expect(status).toBe(0);
    expect(err).toBe('');
    expect(out).toContain('6 recordings against 20 simulated runs');
    expect(out).not.toMatch(/measures? differs?/);
    expect(out).toMatch(
      /^PASS {2}Simulation and recordings agree on (\d+) of \1 measures \(100 %; 97 % required\)/,
    );
    expect(Math.max(...out.split('\n').map((line) => line.length))).toBeLessThanOrEqual(100);
  });

  test('reads a JSON array, one file per run and JSON Lines as the same recordings', async () => {
    const files = recordings.map((each, index) => write(`real-${index}.json`, each));
    const lines = write('real.jsonl', recordings.map((each) => JSON.stringify(each)).join('\n'));
    const { out } = await compare([real], { json: true });
    expect((await compare(files, { json: true })).out).toBe(out);
    expect((await compare([lines], { json: true })).out).toBe(out);
  });

  test('reports SDOWN two seconds late as the first difference and exits 1, or 0 with --least 80', async () => {
    const late = recordings.map((each) => ({
      ...each,
      events: each.events.map((event) =>
        event.event === '+sdown' ? { ...event, t: event.t + 2000 } : event,
      ),
    }));
    const { status, out } = await compare([write('late.json', late)], { verbose: true });
    expect(status).toBe(1);
    expect(out).toMatch(
      /measures differ.*\n.*\n {2}time of the first \+sdown slave event\s+7\.\d{3} s .* 6\/6 +5\.\d{3} s .* 20\/20/,
    );
    expect(out).toMatch(/values differ: KS p \d+e-\d, no allowed shift helps; Fisher p 1\.00/);
    expect(out).toMatch(/^FAIL .* \(9\d\.\d %; 97 % required\)/);
    expect((await compare([write('late.json', late)], { least: 80 })).status).toBe(0);
  });

  test('--all lists the agreeing measures with their values', async () => {
    const { out } = await compare([real], { all: true });
    expect(out).toContain(' measures agree. ');
    expect(out).toMatch(/number of \+sdown slave events\s+3 +6\/6 +3 +20\/20/);
  });

  test('with Sentinel logs only, skips the measures that are missing and says so', async () => {
    const logs = recordings.map((each) => ({
      durationMs: each.durationMs,
      events: each.events.filter(({ node }) => node.startsWith('s')),
    }));
    const { status, out } = await compare([write('logs.json', logs)], { verbose: true });
    expect(status).toBe(0);
    expect(out).toContain('so not compared: clients, Redis server logs and final state.');
    expect(out).not.toContain('partial-resync');
  });

  test('accepts simulated runs as recordings', async () => {
    const simulated = [21, 22, 23, 24, 25].map((seed) => simulate(prepare(scenario), seed).document);
    expect((await compare([write('own.json', simulated)])).status).toBe(0);
  });

  test('reports invalid input with its position, what was found and what was expected', async () => {
    expect(await errorMessageFor('{\n  "events": [,]\n}')).toMatch(
      /^\/bad\.json:2:14: error: the file is not JSON\n {2}expected {2}a JSON value/,
    );
    expect(await errorMessageFor('[1]')).toMatch(/^\/bad\.json:1:2: error: not a run result\n {2}expected /);
    expect(await errorMessageFor('[]')).toContain('this file contains no run result');
    expect(await errorMessageFor('{\n  "durationMs": "x",\n  "events": []\n}')).toMatch(
      /^\/bad\.json:2:17: error: .*: durationMs is invalid\n {2}expected {2}a value of type number/,
    );
    const withUnknownNode = {
      durationMs: 40_000,
      events: [{ t: 1, node: 's11', event: '+sdown', message: 'master mymaster r1 6379' }],
    };
    expect(await errorMessageFor(withUnknownNode)).toMatch(
      /^\/bad\.json:1:\d+: error: this node is not in the scenario\n {2}found {5}s11\n.*\n {2}try {7}did you mean s1\?/,
    );
    const missing = await compare([join(folder, 'reel.json')]).catch((error: unknown) => error);
    expect((missing as InputError).message).toContain('No such file');
  });

  test('warns if a recording and the scenario differ in duration', async () => {
    const { err } = await compare([write('short.json', { ...recordings[0], durationMs: 20_000 })]);
    expect(err.replace(/\s+/g, ' ')).toContain(
      'warning: the recording and the scenario have different durations',
    );
  });

  test('fits one screen however many measures differ, and --verbose shows them all', async () => {
    const longName = '+an-event-with-a-name-that-is-too-long-for-the-column-of-the-table';
    const invented = Array.from({ length: 40 }, (_, index) => ({
      t: 1000,
      node: 's1',
      event: `${longName}-${index}`,
      message: '',
    }));
    const odd = write(
      'odd.json',
      recordings.map(() => ({ durationMs: 20_000, events: invented })),
    );
    const { status, out, err } = await compare([odd]);
    const lines = (out + err).trimEnd().split('\n');
    expect(status).toBe(1);
    expect(lines.length).toBeLessThanOrEqual(30);
    expect(lines.filter((line) => line.length > 100 && !line.includes('sentinelsim explain'))).toEqual([]);
    expect(out).toMatch(/and \d+ more \(--verbose shows all\).*\nAssumes {2}Redis.*\nNext {5}--verbose/s);
    expect((await compare([odd], { verbose: true })).out).toContain(`${longName}-39`);
  });

  test('a scenario without recordings is a usage error', () => {
    expect(() => parseArguments(['compare', scenario])).toThrow(UsageError);
  });
});
