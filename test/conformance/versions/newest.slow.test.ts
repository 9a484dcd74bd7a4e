/** Scenarios on the newest servers. `predictions.jsonl` was stored first, and each was then recorded once. */
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { faults } from '../../../scripts/measure/differential/faults.ts';
import { prepare } from '../../../src/load/prepare.ts';
import { simulate } from '../../../src/simulation/run/simulate.ts';
import { writeFiles } from '../../support/inputFiles.ts';

const linesOf = (name: string) =>
  readFileSync(new URL(name, import.meta.url), 'utf8')
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line));
const OUTCOMES = linesOf('outcomes.jsonl');
const TRIALS = linesOf('predictions.jsonl').map((trial, index) => ({ ...trial, ...OUTCOMES[index] }));

const fileOf = (scenario, server: string) =>
  `${writeFiles({ 's.yaml': JSON.stringify({ ...scenario, topology: { ...scenario.topology, server } }) })}/s.yaml`;

describe.each(TRIALS)('$name on $server', ({ scenario, server, prediction, measures }) => {
  test('the stored prediction agrees', () => {
    expect(faults.compare(prediction, { measures })).toEqual([]);
  });

  test('the present model agrees', { tags: 'long' }, async () => {
    expect(faults.compare(await faults.predict(fileOf(scenario, server), scenario), { measures })).toEqual(
      [],
    );
  });
});

const runsOf = (name: string, serverOf: (trial) => string) => {
  const trial = TRIALS.find((each) => each.name === name);
  const prepared = prepare(fileOf(trial.scenario, serverOf(trial)));
  return Array.from({ length: 10 }, (_, index) => simulate(prepared, index + 1).document);
};
const bothVersions = (name: string) => [
  runsOf(name, ({ server }) => server),
  runsOf(name, ({ differsOn }) => differsOn),
];

test.each(['soft-limit-paused-replica', 'soft-limit-cut-replica'])(
  'R-OBUF-3: in %s, only the earlier version drops the replica',
  (name) => {
    const [now, earlier] = bothVersions(name).map((runs) =>
      runs.map(({ clients }) => clients[0]!.gaps.length),
    );
    expect(Math.max(...now!)).toBe(0);
    expect(Math.min(...earlier!)).toBeGreaterThan(0);
  },
);

test('S-ASK-2: only the earlier version fails over on old reports', () => {
  const [now, earlier] = bothVersions('old-reports').map((runs) =>
    runs.map(({ failovers }) => failovers.length),
  );
  expect([Math.max(...now!), Math.max(...earlier!)]).toEqual([1, 2]);
});

test('S-HELLO-15: a Sentinel without links to its peers follows only once the old master is demoted', () => {
  const realMs = TRIALS.find(({ name }) => name === 'hello-through-servers').switchesMs.s3;
  const [now, earlier] = bothVersions('hello-through-servers').map((runs) =>
    runs.map(
      ({ events }) => events.find(({ node, event }) => node === 's3' && event === '+switch-master')!.t,
    ),
  );
  expect(realMs).toBeGreaterThanOrEqual(Math.min(...now!));
  expect(realMs).toBeLessThanOrEqual(Math.max(...now!));
  expect(Math.max(...earlier!)).toBeLessThan(5000);
});
