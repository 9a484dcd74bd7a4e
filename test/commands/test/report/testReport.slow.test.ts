/** Tests the outputs of `sentinelsim test`, using fixed findings built around a known counterexample. */

import { describe, expect, it } from 'vitest';
import { propertyNamed } from '../../../../src/cli/testPlan.ts';
import { testAnnotations, testJson, testJunit } from '../../../../src/commands/test/report/ciOutputs.ts';
import { reportLines } from '../../../../src/commands/test/report/reportLayout.ts';
import { searchReport } from '../../../../src/commands/test/report/testReport.ts';
import { readRequirements } from '../../../../src/experiment/requirements/requirements.ts';
import { prepare } from '../../../../src/load/prepare.ts';
import { createPaint } from '../../../../src/util/text/terminalColours.ts';
import type { SavedCounterexample } from '../../../../src/verdict/search/saveCounterexamples.ts';
import type { SearchFinding, SearchSummary } from '../../../../src/verdict/search/search.ts';
import { NO_FIGURES } from '../../../../src/verdict/search/subjectFigures.ts';
import type { CheckTally } from '../../../../src/verdict/search/tally.ts';
import { expectGolden } from '../../run/report/golden.ts';

const SEED = 100;
const PATH = 'test/properties/counterexamples/no-lost-write.yaml';
const prepared = prepare(PATH);
const tally: CheckTally = { witnesses: 40, violations: 0, first: null, smallest: null, tightest: null };

function propertyCheck(name: string): SearchFinding['check'] {
  const property = propertyNamed(name);
  return { name, statement: property.statement, property, requirement: null };
}

function requirementCheck(text: string): SearchFinding['check'] {
  const [read] = readRequirements([text], prepared.scenario.deployment, ['pinned']);
  return { name: text, statement: 'required', property: null, requirement: read! };
}

function passedFinding(name: string, overrides: Partial<SearchFinding> = {}): SearchFinding {
  return {
    check: propertyCheck(name),
    verdict: 'held',
    tally,
    atPercentile: null,
    median: null,
    worst: null,
    counterexample: null,
    ...overrides,
  };
}

function failedFinding(
  check: SearchFinding['check'],
  violation: string,
  overrides: Partial<SearchFinding> = {},
): SearchFinding {
  const first = { index: 3, faults: 2, violation };
  return {
    check,
    verdict: 'falsified',
    tally: { ...tally, violations: 2, first, smallest: first },
    atPercentile: null,
    median: null,
    worst: null,
    counterexample: { checkIndex: 0, index: 3, seed: SEED + 3, violation, shrinks: 7, prepared },
    ...overrides,
  };
}

function searchOf(findings: readonly SearchFinding[]): SearchSummary {
  return {
    runs: 64,
    coveredRuns: 64,
    processes: 2,
    simulatedMs: 3_840_000,
    runsMs: 2000,
    shrinkingMs: 150,
    figures: NO_FIGURES,
    reached: { odown: 40, failover: 38 },
    interrupted: false,
    findings,
  };
}

function saved(
  finding: SearchFinding,
  replayArgs: readonly string[],
  file: string | null,
): SavedCounterexample {
  const explainArgs = ['sentinelsim', 'explain', file ?? PATH, '--seed', '103'];
  return {
    timeline: finding.counterexample.prepared.scenario.timeline,
    finding,
    counterexample: finding.counterexample!,
    file,
    replayArgs,
    explainArgs,
  };
}

const fileOf = (name: string) => `out/counterexample-${name}.yaml`;
const replayArgsFor = (name: string) => ['sentinelsim', 'run', fileOf(name), '--seed', '103'];

const lost = failedFinding(propertyCheck('no-lost-write'), '12 lost');
const slow = failedFinding(requirementCheck('failover within 2s'), 'observed 3.1 s');
const ranked = { value: 5_250, index: 9, of: 40 };
const percentile = failedFinding(requirementCheck('p99 downtime within 5s'), 'observed 11.3 s', {
  tally,
  atPercentile: ranked,
});
const masters = failedFinding(propertyCheck('one-writable-master'), 'r1 and r2 both take writes');

const context = {
  plan: { space: { kind: 'around', base: prepared, kinds: [], maxFaults: 0 }, seed: SEED },
  maxLines: Number.POSITIVE_INFINITY,
  next: ['sentinelsim', 'test', 'examples/redis-ha', '--seed', '164', '--time', '60s'],
  skipped: ['no-lost-write', 'one-writable-master'],
};

function report(
  findings: readonly SearchFinding[],
  files: readonly SavedCounterexample[],
  reportContext = context,
) {
  return reportLines(
    searchReport({ ...reportContext, summary: searchOf(findings), saved: files }, createPaint(false)),
  ).join('\n');
}

describe('terminal report', () => {
  it('names a lower bound as one', () => {
    const tightest = { index: 4, boundMs: 5000, observedMs: 6000, isMinimum: true, roomMs: 1000 };
    const finding = passedFinding('history-is-kept', { tally: { ...tally, tightest } });
    expect(report([finding], [])).toContain('6.00 s of at least 5 s');
  });

  it('ends with the command to continue if all properties hold', () => {
    const tightest = { index: 4, boundMs: 8100, observedMs: 5098.2, roomMs: 3001.8 };
    const text = report(
      [
        passedFinding('sdown-within', { tally: { ...tally, tightest } }),
        passedFinding('odown-needs-quorum'),
        passedFinding('retry-delay', { verdict: 'not tested', tally: { ...tally, witnesses: 0 } }),
      ],
      [],
    );
    expectGolden('test-held', text);
    expect(text.split('\n').at(-1)).toBe('Next     sentinelsim test examples/redis-ha --seed 164 --time 60s');
  });

  it('shows the faults, failover, loss, cause and fix of a lost write, and the replay command', () => {
    const files = [saved(lost, replayArgsFor('no-lost-write'), fileOf('no-lost-write'))];
    expectGolden('test-lost-write', report([lost], files, { ...context, skipped: [] }));
  });

  it('shows the closest time, the percentile and its seed for requirements', () => {
    const replayArgs = ['sentinelsim', 'test', PATH, '--property', 'one-writable-master', '--faults', 'none'];
    const files = [
      saved(slow, replayArgsFor('failover-within-2s'), fileOf('failover-within-2s')),
      saved(percentile, replayArgsFor('p99'), fileOf('p99')),
      saved(masters, [...replayArgs, '--runs', '1', '--seed', '103'], null),
    ];
    expectGolden(
      'test-requirements',
      report([slow, percentile, masters], files, { ...context, skipped: [] }),
    );
  });

  it.each([20, 25, 30])(
    'fits %i lines with many failures, and keeps the first replay command',
    (maxLines) => {
      const failures = [lost, slow, percentile, masters, lost, slow];
      const files = failures.map((each, index) => saved(each, replayArgsFor(`${index}`), fileOf(`${index}`)));
      const passes = Array.from({ length: 30 }, () => passedFinding('odown-needs-quorum'));
      const lines = report([...passes, ...failures], files, { ...context, maxLines }).split('\n');
      expect(lines.length).toBeLessThanOrEqual(maxLines);
      expect(lines[0]).toBe('FAIL  6 of 36 checks failed in 64 runs.');
      expect(lines).toContain('Replay   sentinelsim run out/counterexample-0.yaml --seed 103');
    },
  );

  it('says that nothing was shrunk if the search was interrupted', () => {
    const unshrunk = { ...lost, counterexample: { ...lost.counterexample!, shrinks: null } };
    const files = [saved(unshrunk, replayArgsFor('no-lost-write'), fileOf('no-lost-write'))];
    expect(report([unshrunk], files)).toContain('· seed 103, 1 fault, not shrunk');
  });

  it('reports a violated property that a real Sentinel keeps as a simulator bug', () => {
    const simulatorBug = failedFinding(propertyCheck('one-vote-an-epoch'), 's1 votes twice in epoch 1');
    const files = [saved(simulatorBug, replayArgsFor('one-vote-an-epoch'), fileOf('one-vote-an-epoch'))];
    expect(report([simulatorBug], files)).toMatch(/may be a\s+bug in sentinelsim/);
  });

  it('has no line over 100 columns and no trailing whitespace', () => {
    const long = failedFinding(
      requirementCheck(`{ event: { name: +tilt, message: ${'x'.repeat(50)}, happens: false } }`),
      'x',
    );
    const files = [saved(long, replayArgsFor('long'), fileOf('long'))];
    for (const line of report([long, passedFinding('switch-within')], files).split('\n')) {
      expect(line.length).toBeLessThanOrEqual(100);
      expect(line).toBe(line.trimEnd());
    }
  });
});

const search = searchOf([passedFinding('switch-within'), lost, percentile]);
const files = [
  saved(lost, replayArgsFor('no-lost-write'), fileOf('no-lost-write')),
  saved(percentile, replayArgsFor('p99'), fileOf('p99')),
];

const explained = {
  ...context,
  summary: search,
  saved: files,
  verdict: 'FAIL',
  knownFailures: [],
  ownLibraries: [],
  afterRun: () => ({}),
};

it('JUnit output has one test case per check, with the replay command in failures', () => {
  expectGolden('test-junit', testJunit(explained, { target: 'examples/redis-ha' }).trimEnd());
});

it('GitHub output has one error per failed check, on its counterexample file', () => {
  expectGolden('test-annotations', testAnnotations(explained).join('\n'));
});

it('JSON output has every check with its statistics and counterexample, and no machine-dependent values', () => {
  const { laws, ...head } = JSON.parse(JSON.stringify(testJson(explained, 'examples/redis-ha')));
  expect(head).toEqual({
    schema: 'sentinelsim/test/1',
    replication: { cause: null, fullResyncs: 0, lostLoad: null, partialResyncs: 0 },
    reached: { odown: 40, failover: 38 },
    target: 'examples/redis-ha',
    seed: SEED,
    runs: 64,
    verdict: 'FAIL',
    knownFailures: [],
    ownLibraries: [],
  });
  expect(laws[0]).toMatchObject({
    name: 'switch-within',
    verdict: 'held',
    witnesses: 40,
    counterexample: null,
  });
  expect(laws[1].counterexample).toEqual({
    file: fileOf('no-lost-write'),
    seed: 103,
    violation: '12 lost',
    shrinks: 7,
    timeline: [{ at: '0s', isolate: 'r1', for: '10s' }],
    replay: 'sentinelsim run out/counterexample-no-lost-write.yaml --seed 103',
  });
  expect(laws[2]).toMatchObject({ kind: 'requirement', percentile: { percent: 99, value: 5250, of: 40 } });
});
