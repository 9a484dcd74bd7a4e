/** One question gets one answer, whichever command asks it and however it is spelt. */

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import fc from 'fast-check';
import { afterAll, expect } from 'vitest';
import { clusterOriginOf, scenarioText } from '../../src/experiment/arbitraries/printableRun.ts';
import { recordTrace } from '../../src/explain/trace/recordTrace.ts';
import { defineCluster, prepare } from '../../src/index.ts';
import { analysisWithoutNarration } from '../../src/lab/runView.ts';
import { formatDowntime, formatNumber } from '../../src/util/text/format.ts';
import { runCli } from '../support/cli.ts';
import { searchTest } from '../support/judging.ts';
import { law } from './laws.ts';

const folder = mkdtempSync(join(tmpdir(), 'answers-'));
afterAll(() => rmSync(folder, { recursive: true }));

const clusters = fc.record({
  replicas: fc.integer({ min: 1, max: 3 }),
  sentinels: fc.integer({ min: 3, max: 4 }),
  'down-after-milliseconds': fc.constantFrom('1500', '2000', '4000'),
  'failover-timeout': fc.constantFrom('5000', '8000'),
  'min-replicas-to-write': fc.integer({ min: 0, max: 1 }),
  'min-replicas-max-lag': fc.integer({ min: 2, max: 6 }),
});

const faults = fc.record({
  kind: fc.constantFrom('partition', 'crash', 'pause', 'shutdown', 'down'),
  target: fc.constantFrom('redis-1', 'redis-1', 'redis-1', 'redis-2', 'sentinel-1'),
  forSec: fc.option(fc.integer({ min: 1, max: 20 })),
});

const METRICS = [
  {
    key: 'downtime',
    words: ['downtime', 'write downtime'],
    max: 15,
    unit: 's',
    of: (run) => run.downtimeMs / 1000,
  },
  { key: 'lostWrites', words: ['lostWrites', 'lost writes'], max: 60, unit: '', of: (run) => run.lostWrites },
  { key: 'failovers', words: ['failovers'], max: 1, unit: '', of: (run) => run.failovers },
];

const thresholds = fc.constantFrom(...METRICS).chain(({ key, words, max, unit, of }) =>
  fc.nat(max).chain((limit) => {
    const yaml = `{ ${key}: { atMost: ${limit}${unit} } }`;
    const spellings = words
      .flatMap((word) => ['within', 'atMost', 'at  most'].map((relation) => `${word} ${relation}`))
      .flatMap((start) => [start, start.toUpperCase(), `p100 ${start}`])
      .map((start) => `${start} ${limit}${unit}`);
    return fc
      .constantFrom(yaml, ...spellings)
      .map((text) => ({ yaml, text, isMetBy: (run) => of(run) <= limit }));
  }),
);

async function cli(...args) {
  const result = await runCli(args.map(String), { cwd: folder });
  expect(result.status, result.err).toBeLessThan(2);
  return args.includes('--json') ? JSON.parse(result.out) : result;
}

function save(name, text) {
  writeFileSync(join(folder, name), text);
  return join(folder, name);
}

/** The cells of a row of a report. */
const rowOf = (text, label) =>
  new RegExp(`^  ${label} +(.*)`, 'm').exec(text)?.[1].split(/(?<=[^r]) +(?=over|\d)| {2,}/) ?? [];

async function compareAnswers(settings, { kind, target, forSec }, threshold, seed) {
  const fault = `${kind} ${target} at 1s${forSec === null ? '' : ` for ${forSec}s`}`;
  const change = Object.entries(settings).map(([name, value]) => ({ name, value: String(value) }));
  const flags = [
    'example:basic',
    ...change.flatMap(({ name, value }) => ['--change', `${name}=${value}`]),
    '--fault',
    fault,
    '--seed',
    seed,
  ];
  const prepared = prepare('example:basic', { change, fault: [fault] });

  const yaml = scenarioText({ prepared, seed }, clusterOriginOf(prepare('example:basic', { change })), '');
  const plain = save('plain.yaml', yaml);
  const expecting = save('expecting.yaml', `${yaml}\nexpect: [${threshold.yaml}]\n`);

  const run = defineCluster({ from: plain }).start({ seed });
  run.inject({ at: '1s', [kind]: target, ...(forSec !== null && { for: `${forSec}s` }) });
  run.advance(prepared.scenario.durationUs / 1000);
  const summary = run.summary();
  const isMet = threshold.isMetBy(summary);
  const lost = Number.isNaN(summary.lostWrites) ? null : summary.lostWrites;

  const { document } = recordTrace(prepare(expecting), seed);
  const { figures } = analysisWithoutNarration(document);
  expect(figures, 'lab').toMatchObject({
    lost,
    failovers: summary.failovers,
    ...(summary.writesResumed && { downtime: summary.downtimeMs }),
  });
  expect(document.expectations[0].held, 'lab').toBe(isMet);
  const downtimeText = `${summary.writesResumed ? '' : 'over '}${formatDowntime(figures.downtime)}`;

  const single = await cli('run', ...flags, '--verbose');
  expect(rowOf(single.out, 'Write downtime')[0].split(' (')[0], 'run').toMatch(
    figures.downtime === 0 ? /^no(ne| gap)/ : new RegExp(`^${downtimeText}`),
  );
  expect(single.out, 'run').toMatch(
    new RegExp(`Lost writes +${lost === null ? 'unknown' : `${formatNumber(lost)} of`}`),
  );
  expect((await cli('run', expecting, '--seed', seed, '--json')).expectations[0].held, 'run').toBe(isMet);

  const several = await cli('run', expecting, '--seed', seed, '--runs', 2, '--verbose');
  expect(rowOf(several.out, 'Write downtime').slice(0, 4), 'run --runs').toContain(downtimeText);
  if (lost !== null)
    expect(rowOf(several.out, 'Lost writes').slice(0, 4), 'run --runs').toContain(formatNumber(lost));
  expect(new RegExp(`failed in .*\\(seed ${seed}\\b`).test(several.out), 'run --runs').toBe(!isMet);

  const once = ['--require', threshold.text, '--runs', 1, '--workers', 1, '--json'];
  const { findings } = (await searchTest(prepare(plain), { require: [threshold.text], runs: 1, seed }))
    .summary;
  const checkNamed = (name) => findings.find(({ check }) => check.name === name);
  expect(
    [checkNamed('takes-over').worst?.value ?? 0, checkNamed('lost-writes').worst?.value ?? null],
    'test',
  ).toEqual([figures.downtime, lost]);
  expect(checkNamed(threshold.text).verdict, 'test').toBe(isMet ? 'held' : 'falsified');

  for (const values of ['2', '2..3']) {
    const { variants } = await cli('explore', ...flags, '--vary', `quorum=${values}`, ...once);
    expect(
      variants.find(({ isCurrent }) => isCurrent),
      `explore ${values}`,
    ).toMatchObject({
      verdict: isMet ? 'PASS' : 'FAIL',
      figures: [{ value: figures.downtime, isLowerBound: !summary.writesResumed }, { value: lost }],
    });
  }
}

law(
  'all commands, the lab and the library give the same figures and verdict',
  fc.tuple(clusters, faults, thresholds, fc.integer({ min: 1, max: 999 })),
  4,
  (drawn) => compareAnswers(...drawn),
);
