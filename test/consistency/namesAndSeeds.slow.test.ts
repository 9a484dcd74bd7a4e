import fc from 'fast-check';
import { expect } from 'vitest';
import { limitOf } from '../../src/experiment/requirements/evaluateRequirement.ts';
import { prepare } from '../../src/load/prepare.ts';
import { judgeTest, searchTest } from '../support/judging.ts';
import { deployments, law, seeds, thresholds, writeDeployment } from './laws.ts';

/** Reverses the alphabetical order of the nodes, and renames the master. */
function rename({ servers, sentinels }) {
  const renamed = (text) =>
    text.replace(/\b(redis|sentinel)-(\d)\b/g, (_, kind, n) => `${kind}-${'zyxwv'[n]}`);
  for (const node of [...servers, ...sentinels]) {
    node.name = renamed(node.name);
    node.lines = node.lines.map((line) => renamed(line).replace(' main ', ' orders '));
  }
}

/** Detection and the election each vary by a period of one second, in which a client writes ten times. */
const isCloseToLimit = ({ check: { requirement }, verdict, worst }) =>
  requirement !== null &&
  verdict === 'held' &&
  limitOf(requirement.expectation) - worst.value <=
    (requirement.expectation.kind === 'lostWrites' ? 20 : 2000);

const hasFailed = ({ verdicts }) => verdicts.some(({ violation }) => violation !== null);

const dependsOnChance = ({ summary, outcomes, knownFailures }) =>
  summary.findings.some(isCloseToLimit) ||
  knownFailures.some(({ code }) => code === 'split-vote') ||
  outcomes.some((each) => hasFailed(each) && each.reached.includes('split-vote'));

law(
  'other names and another seed keep the verdict',
  fc.record({
    // These refer to a node by its name, or need pods, whose names are fixed.
    deployment: deployments.filter(({ change }) => !/without Sentinel|volume/.test(change)),
    threshold: thresholds,
    seed: seeds,
    otherSeed: seeds,
  }),
  2,
  async ({ deployment, threshold, seed, otherSeed }) => {
    const judge = (path, seed) =>
      judgeTest(prepare(path), { require: [threshold], seed }, { stopsAtFirstFailure: true });
    const both = [
      await judge(writeDeployment(deployment), seed),
      await judge(writeDeployment(deployment, rename), otherSeed),
    ];
    // One warning must not hide that another has gone.
    const codesOf = ({ knownFailures }) =>
      knownFailures.flatMap(({ code }) => (code === 'split-vote' ? [] : code));
    if (both.every(({ verdict }) => verdict !== 'FAIL')) expect(codesOf(both[1])).toEqual(codesOf(both[0]));
    const figures = both.map(({ summary }) => summary.findings.at(-1).worst?.value);
    expect(
      both[0].verdict === both[1].verdict || both.some(dependsOnChance),
      `${both.map(({ verdict }) => verdict)} with ${figures}`,
    ).toBe(true);
  },
);

// A host that returns just before the failover keeps its replicas waiting for 30 s, in about one run of five.
law(
  'a race breaks its limit with any seed',
  fc.tuple(seeds, fc.constantFrom({}, { runs: 100 })),
  4,
  async ([seed, extent]) => {
    const settings = {
      'down-after-milliseconds': '30s',
      'failover-timeout': '180s',
      'min-replicas-max-lag': '10',
    };
    const change = Object.entries(settings).map(([name, value]) => ({ name, value }));
    const { summary } = await searchTest(
      prepare('example:basic', { change }),
      { require: ['in sync within 25s'], seed, ...extent },
      { stopsAtFirstFailure: true },
    );
    expect(summary.findings.at(-1).verdict).toBe('falsified');
  },
);
