/** Compares the limits that `explore` finds with a plain sweep: whole runs of each value, with none of its search. */

import { argumentOf } from '../../../src/commands/explore/shared/valueRange.ts';
import { situationsOf } from '../../../src/domain/metrics/situations.ts';
import { collectRequirements } from '../../../src/experiment/requirements/requirements.ts';
import { prepare } from '../../../src/load/prepare.ts';
import { explore, studyOf } from '../../../src/study.ts';
import { judgeRun } from '../../../src/verdict/search/judgeRun.ts';

type Question = readonly [vary: string, fault: string, require: readonly string[], change?: string];

export const QUESTIONS: readonly Question[] = [
  ['down-after-milliseconds=1s..30s', 'pause @master for 3s', ['no failover']],
  ['down-after-milliseconds=1s..30s', 'crash @master', ['downtime within 10s']],
  ['repl-backlog-size=1mb..256mb', 'partition redis-2 for 90s', ['no full resync'], 'load=2mb/s'],
  ['load=100kb/s..10mb/s', 'partition redis-2 for 90s', ['no full resync']],
  ['min-replicas-max-lag=2..30', 'partition @master for 40s', ['lostWrites atMost 100']],
  ['quorum=1..5', 'down host-1', ['downtime within 15s'], 'sentinels=5'],
  ['data=100mb..2gb', 'crash redis-2 for 10s', ['in sync within 20s'], 'maxmemory=0'],
  ['repl-timeout=15..120', 'pause redis-2 for 40s', ['no full resync'], 'load=2mb/s'],
  [
    'min-replicas-to-write=0..3',
    'partition @master for 30s',
    ['lostWrites atMost 60', 'downtime within 15s of app'],
  ],
  ['down-after-milliseconds=1s..30s', 'pause @master for 10s', ['lostWrites atMost 0']],
];

const TOLERANCE = 1.05;

/** A swept value may disagree with the answer only within 5 % of a limit. */
export async function compareLimits([vary, fault, require, change]: Question, seeds: number, steps: number) {
  const changesOf = (...texts: string[]) =>
    texts.map((text) => ({ name: text.split('=')[0]!, value: text.split('=')[1]! }));
  const fixed = change === undefined ? [] : changesOf(change);
  const { name, value: span } = changesOf(vary)[0]!;
  const study = studyOf(prepare('example:basic', { change: fixed }), {
    vary: { [name]: span },
    fault,
    require,
    runs: seeds,
  });
  const range = study.range!;
  const ranges = [];
  for await (const answer of explore(study)) ranges.push(...answer.ranges);
  const failureAt = (value: number): string | null => {
    const prepared = prepare('example:basic', {
      change: [...fixed, { name, value: argumentOf(range, value) }],
      fault: [fault],
    });
    const checks = { questions: [], properties: [], requirements: collectRequirements(prepared, require) };
    for (let seed = 1; seed <= seeds; seed++) {
      const { verdicts, document } = judgeRun({ prepared, seed }, checks);
      if (verdicts.some(({ violation, witnessed }) => !witnessed || violation !== null))
        return `fails with seed ${seed} (${situationsOf(document).join(', ')})`;
    }
    return null;
  };
  const values = [
    ...Array.from({ length: steps + 1 }, (_, step) =>
      Math.round(range.min + ((range.max - range.min) * step) / steps),
    ),
    ...ranges.flatMap(({ min, max }) => [Math.floor(min / TOLERANCE), min, max, Math.ceil(max * TOLERANCE)]),
  ];
  const differences = [];
  for (const value of new Set(values.filter((each) => each >= range.min && each <= range.max))) {
    const isClaimed = ranges.some(({ min, max }) => value >= min && value <= max);
    const isClose = ranges.some(({ min, max }) => value > min / TOLERANCE && value < max * TOLERANCE);
    if (isClose && !isClaimed) continue;
    const failure = failureAt(value);
    if ((failure === null) !== isClaimed)
      differences.push(`${argumentOf(range, value)} ${failure ?? 'passes'} in the sweep`);
  }
  return { ranges, differences };
}
